import { setImmediate } from 'node:timers/promises';
import { invariant, seededRng } from '#foundation';
import type { ActiveFault, Clock, Fault, FaultInjector, QuorumSystem, Rng } from '#interfaces';
import { HeldMessages } from '#nemesis';

/** `tcp`: each link is a connection, which keeps its order. */
export type Transport = 'tcp' | 'udp';

/** Links and restarts in virtual time, for nodes that are plain functions. It is the clock and the injector of their cluster. */
export class ModelNetwork implements FaultInjector, Pick<Clock, 'nowNs' | 'sleep'> {
  readonly gate: HeldMessages = new HeldMessages(() => {});
  readonly rng: Rng;
  /** Is told each node that has lost its memory, and how. */
  onKill: (node: string, ending: 'kill' | 'power') => void = () => {};
  /** Is told the quorums of a node before it restarts with them. */
  onQuorums: (node: string, quorums: QuorumSystem) => void = () => {};
  /** Is called after each event, and before time passes. */
  onEvent: () => void = () => {};
  readonly #transport: Transport;
  readonly #events: { atMs: number; run: () => void }[] = [];
  readonly #connections = new Map<string, object>();
  readonly #lives = new Map<string, number>();
  /** The events that wait for each paused node. */
  readonly #paused = new Map<string, (() => void)[]>();
  #nowMs = 0;
  /** Whether a sleep has ended, so that its caller has to go on before more time passes. */
  #hasWoken = false;

  constructor(transport: Transport, seed: number) {
    this.#transport = transport;
    this.rng = seededRng(seed);
  }

  nowNs(): number {
    return this.#nowMs * 1e6;
  }

  sleep(delayMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.after(delayMs, () => {
        this.#hasWoken = true;
        resolve();
      });
    });
  }

  /** Lets time pass until `work` is done. */
  async during(work: () => Promise<void>): Promise<void> {
    const state = { isDone: false };
    const done = work().finally(() => (state.isDone = true));
    for (this.#hasWoken = true; ; ) {
      if (this.#hasWoken) await setImmediate();
      this.#hasWoken = false;
      this.onEvent();
      const event = this.#events.shift();
      if (state.isDone || event === undefined) return done;
      this.#nowMs = event.atMs;
      event.run();
    }
  }

  /** Runs `run` outside of any node. */
  after(delayMs: number, run: () => void): void {
    const atMs = this.#nowMs + delayMs;
    this.#events.splice(this.#events.findLastIndex((event) => event.atMs <= atMs) + 1, 0, { atMs, run });
  }

  /** Runs `run` on a node, unless that is killed first. A paused node runs it when it wakes. */
  timer(node: string, delayMs: number, run: () => void): void {
    const life = this.#lives.get(node);
    this.after(delayMs, () => life === this.#lives.get(node) && (this.#paused.get(node)?.push(run) ?? run()));
  }

  send(from: string, to: string, arrive: () => void): void {
    if (!this.gate.holds(from, to)) return this.timer(to, from === to ? 0 : 2, arrive);
    const nameNow = (): string => [from, to].map((node) => `${node} ${this.#lives.get(node)}`).join();
    const name = nameNow();
    if (this.#transport === 'tcp' && !this.#connections.has(name)) this.#connections.set(name, {});
    const connection = this.#connections.get(name) ?? null;
    const deliver = (): void => void ((connection === null || name === nameNow()) && this.timer(to, 1, arrive));
    this.gate.add({ from, to, connection, deliver });
  }

  /** A node that is killed starts again at once. */
  async inject(fault: Fault): Promise<ActiveFault> {
    const probe = async () => ({ effective: true, healed: false, evidence: '' });
    if (fault.kind === 'pause') {
      for (const node of fault.nodes) this.#paused.set(node, []);
      return { fault, probe, heal: () => this.healAll() };
    }
    if (fault.kind === 'quorums' && fault.only !== undefined) {
      const { node } = fault.only;
      const restart = async (quorums: QuorumSystem): Promise<void> => {
        this.onQuorums(node, quorums);
        await this.inject({ kind: 'kill', nodes: [node] });
      };
      await restart(fault.to);
      return { fault, probe, heal: () => restart(fault.from) };
    }
    invariant(fault.kind === 'kill' || fault.kind === 'power', 'message schedules inject no other faults', { fault });
    for (const node of fault.nodes) {
      this.#lives.set(node, (this.#lives.get(node) ?? 0) + 1);
      this.onKill(node, fault.kind);
    }
    return { fault, probe, heal: async () => {} };
  }

  async healAll(): Promise<void> {
    const waiting = [...this.#paused.values()].flat();
    this.#paused.clear();
    for (const run of waiting) run();
  }
}
