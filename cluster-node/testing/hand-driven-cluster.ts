import { type CardinalitySetting, cardinalityFamily } from '#quorums';
import type { ReplicaConfiguration } from '../protocol/configuration.ts';
import type { Effect, ReplicaEvent } from '../protocol/effects.ts';
import type { Message } from '../protocol/messages.ts';
import type { JournalRecord } from '../protocol/records.ts';
import { Replica } from '../protocol/replica.ts';
import { paxosRules, type Rules } from '../protocol/rules.ts';
import type { Value } from '../protocol/value.ts';
import { KeyValueStore } from '../state-machine/key-value-store.ts';

/** The configuration of the nodes. Defaults: rounds by timeouts, reads through the log, the correct rules. */
export type HandDrivenOptions = Partial<Pick<ReplicaConfiguration, 'roundsBy' | 'reads'> & Readonly<{ rules: Rules }>>;

/** A message that was sent and not delivered. Messages of a node to itself are delivered in the same way. */
export type InFlight = Readonly<{ from: number; to: number; message: Message }>;

/** Called with each effect of each node. */
export type Watcher = (node: number, effect: Effect) => void;

type Node = { replica: Replica | null; readonly journal: JournalRecord[] };

/**
 * Real replicas with a network, a clock and timers that a test controls. Disks are perfect: a record is durable
 * immediately. Nodes are identified by their index.
 */
export class HandDrivenCluster {
  readonly names: readonly string[];
  readonly #setting: CardinalitySetting;
  readonly #watch: Watcher;
  readonly #options: HandDrivenOptions;
  readonly #nodes: readonly Node[];
  #inFlight: InFlight[] = [];
  #nowMs = 0;

  constructor(setting: CardinalitySetting, watch: Watcher, options: HandDrivenOptions = {}) {
    this.#setting = setting;
    this.#watch = watch;
    this.#options = options;
    this.names = Array.from({ length: setting.nodes }, (_, index) => `n${index + 1}`);
    this.#nodes = this.names.map(() => ({ replica: null, journal: [] }));
    for (const [node] of this.names.entries()) this.restart(node);
  }

  get inFlight(): readonly InFlight[] {
    return this.#inFlight;
  }

  /** Advances the clock. It fires no timers; a test does that with an event. */
  wait(ms: number): void {
    this.#nowMs += ms;
  }

  /** Lets a node handle `event`; a stopped node ignores it. */
  step(node: number, event: ReplicaEvent): void {
    for (const effect of this.#nodes[node]?.replica?.step(event, this.#nowMs) ?? []) {
      if (effect.kind === 'send') this.#inFlight.push({ from: node, to: effect.to, message: effect.message });
      if (effect.kind === 'persist' || effect.kind === 'note') this.#nodes[node]?.journal.push(effect.record);
      this.#watch(node, effect);
    }
  }

  command(node: number, value: Value): void {
    this.step(node, { kind: 'command', value });
  }

  /** Delivers the messages for which `isMeant` is true, in the order of sending. Returns their number. */
  deliver(isMeant: (flying: InFlight) => boolean): number {
    const taken = this.drop(isMeant);
    for (const { from, to, message } of taken) this.step(to, { kind: 'message', from, message });
    return taken.length;
  }

  /** Drops the messages for which `isMeant` is true, and returns them. */
  drop(isMeant: (flying: InFlight) => boolean): readonly InFlight[] {
    const taken = this.#inFlight.filter(isMeant);
    this.#inFlight = this.#inFlight.filter((flying) => !isMeant(flying));
    return taken;
  }

  crash(node: number): void {
    const crashed = this.#nodes[node];
    if (crashed !== undefined) crashed.replica = null;
  }

  /** Starts a node with the records in its journal. */
  restart(node: number): void {
    const started = this.#nodes[node];
    if (started === undefined) return;
    const { rules = paxosRules, ...options } = this.#options;
    started.replica = new Replica(
      {
        self: node,
        names: this.names,
        quorums: cardinalityFamily(this.#setting),
        onBrokenPick: 'stop',
        reads: 'log',
        roundsBy: 'timeouts',
        ...options,
      },
      rules,
      new KeyValueStore(),
    );
    for (const record of started.journal) started.replica.restore(record);
    this.step(node, { kind: 'start' });
  }
}
