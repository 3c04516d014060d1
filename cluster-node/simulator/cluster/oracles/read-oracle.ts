import { type Effect, type ReplicaEvent, roundWords } from '#cluster-node';
import type { DurableMemory } from './durable-memory.ts';
import { maskOf } from './quorum-masks.ts';
import type { RoundSettings } from './round-settings.ts';
import { OracleViolation } from './violation.ts';

/** A lease granted by an acceptor: until `untilMs` on its own clock, it promises rounds only to `holder`. */
type Word = Readonly<{ holder: number; untilMs: number }>;

/** The step in which a read request arrived, and the promises of all nodes at that time. */
type Arrival = Readonly<{ step: number; promised: readonly number[] }>;

/** The cluster state that the oracle needs. Nodes are indices. */
export type ReadWitness = Readonly<{
  names: readonly string[];
  memories: readonly DurableMemory[];
  quorums: RoundSettings;
  /** The monotonic clock of a node. */
  clockMs(node: number): number;
  isRunning(node: number): boolean;
  /** The round and the instance to execute up to, for a read that arrives at a node now; null: the node does not lead. */
  readBasis(node: number): Readonly<{ round: number; instance: number }> | null;
}>;

/** The duration of a lease by the clock of the acceptor. protocol.md 4.7 (c). */
const leaseMs = 1_000;
const stepsOfOwner = 4;
/** An upper bound on the number of pending reads. */
const arrivalsMax = 100_000;

/**
 * Checks reads that are not in the log. When a leader relies on a lease or a confirmation, its acceptors must honour it,
 * and no higher round may have had a phase-1 quorum when the read arrived. Every instance that a node executes, and so
 * shows to clients, must be known to every leader that acceptors could still confirm. protocol.md 4.7.
 */
export class ReadOracle {
  readonly #witness: ReadWitness;
  readonly #words: (Word | null)[];
  /** The first arrival of each read at a leader, by leader, home node and id. */
  readonly #arrivals = new Map<string, Arrival>();
  /** The round in which each node last asked for a lease or a confirmation. */
  readonly #askedIn: number[];
  /** By leader and acceptor: the highest round that the acceptor has confirmed, and in which step the last such message arrived. */
  readonly #confirmed: { round: number; step: number }[][];
  #step = 0;

  constructor(witness: ReadWitness) {
    this.#witness = witness;
    this.#words = witness.names.map(() => null);
    this.#askedIn = witness.names.map(() => 0);
    this.#confirmed = witness.names.map(() => witness.names.map(() => ({ round: 0, step: 0 })));
  }

  /** Checks a step in which `node` handled `input` and requested these effects. @throws OracleViolation */
  onStepped(node: number, input: ReplicaEvent, effects: readonly Effect[]): void {
    const isRequest = input.kind === 'message' && input.message.kind === 'read-request';
    this.#step += 1;
    if (isRequest) this.#onRequest(node, input.from, input.message.id);
    if (input.kind === 'message' && input.message.kind === 'confirmation') {
      const known = this.#confirmed[node]?.[input.from];
      if (known !== undefined && input.message.round >= known.round) {
        known.round = input.message.round;
        known.step = this.#step;
      }
    }
    for (const effect of effects) {
      if (effect.kind !== 'send') continue;
      const sent = effect.message;
      if (sent.kind === 'lease-request' || sent.kind === 'confirm') this.#askedIn[node] = sent.round;
      else if (sent.kind === 'lease-grant' || sent.kind === 'confirmation') this.#onConfirmed(node, effect.to, sent);
      else if (sent.kind === 'phase1b' && sent.part === 0) this.#onPromised(node, effect.to, sent.round);
      else if (sent.kind === 'read-index')
        this.#onAnswered(node, { home: effect.to, id: sent.id, isByLease: isRequest });
    }
  }

  /** Checks that `node` was allowed to execute `instance`. @throws OracleViolation */
  onExecuted(node: number, instance: number): void {
    const { names, memories, quorums, readBasis } = this.#witness;
    for (const leader of names.keys()) {
      const basis = readBasis(leader);
      if (basis === null || basis.instance >= instance) continue;
      const deserters = memories.flatMap(({ promised }, other) => (isAbove(promised, basis.round) ? [other] : []));
      if (quorums.masksOf(basis.round).isHeldBy('phase1', maskOf(deserters))) continue;
      this.#fail(
        node,
        `exposes instance ${instance} to its clients, while ${this.#name(leader)}, leader of ${this.#round(basis.round)}, serves reads at instance ${basis.instance}`,
      );
    }
  }

  /** A repeated request may be answered more than once. Only its first arrival counts: the read had begun by then. */
  #onRequest(node: number, home: number, id: number): void {
    const key = `${node} ${home} ${id}`;
    if (this.#arrivals.has(key)) return;
    this.#arrivals.set(key, { step: this.#step, promised: this.#witness.memories.map(({ promised }) => promised) });
    if (this.#arrivals.size <= arrivalsMax) return;
    for (const oldest of this.#arrivals.keys()) return void this.#arrivals.delete(oldest);
  }

  #onConfirmed(node: number, holder: number, { kind, round }: Readonly<{ kind: string; round: number }>): void {
    const { memories, clockMs } = this.#witness;
    const promised = memories[node]?.promised ?? 0;
    if (isAbove(promised, round)) {
      const what = kind === 'lease-grant' ? 'grants a lease for' : 'confirms';
      this.#fail(node, `${what} ${this.#round(round)}, after it promised ${this.#round(promised)}`);
    }
    if (kind === 'lease-grant') this.#words[node] = { holder, untilMs: clockMs(node) + leaseMs };
  }

  #onPromised(node: number, candidate: number, round: number): void {
    const word = this.#words[node] ?? null;
    if (word === null || word.holder === candidate || this.#witness.clockMs(node) >= word.untilMs) return;
    this.#fail(node, `promises ${this.#round(round)}, while ${this.#name(word.holder)} holds its lease`);
  }

  #onAnswered(node: number, { home, id, isByLease }: Readonly<{ home: number; id: number; isByLease: boolean }>): void {
    const round = this.#askedIn[node] ?? 0;
    const masks = this.#witness.quorums.masksOf(round);
    const arrival = this.#arrivals.get(`${node} ${home} ${id}`) ?? { step: 0, promised: [] };
    const deserters = arrival.promised.flatMap((promised, other) => (isAbove(promised, round) ? [other] : []));
    if (masks.isHeldBy('phase1', maskOf(deserters))) {
      this.#fail(
        node,
        `answers a read as leader of ${this.#round(round)}, but ${this.#list(deserters)} had promised a higher round`,
      );
    }
    if (!isByLease) {
      const silent = (this.#confirmed[node] ?? []).flatMap((known, other) =>
        known.round === round && known.step > arrival.step ? [] : [other],
      );
      if (!masks.isHeldBy('phase1', maskOf(silent))) return;
      this.#fail(
        node,
        `answers a read as leader of ${this.#round(round)}, which ${this.#list(silent)} did not confirm after the read arrived`,
      );
    }
    const free = this.#words.flatMap((word, other) => (this.#isKept(other, node, word) ? [] : [other]));
    if (masks.isHeldBy('phase1', maskOf(free))) {
      this.#fail(
        node,
        `answers a read under its lease in ${this.#round(round)}, which has ended for ${this.#list(free)}`,
      );
    }
  }

  /** A node that is down promises nothing, and after a restart it must honour the lease of its previous incarnation. */
  #isKept(acceptor: number, leader: number, word: Word | null): boolean {
    const { clockMs, isRunning } = this.#witness;
    return word !== null && word.holder === leader && (clockMs(acceptor) < word.untilMs || !isRunning(acceptor));
  }

  #name(node: number): string {
    return this.#witness.names[node] ?? String(node);
  }

  #list(nodes: readonly number[]): string {
    return nodes.map((node) => this.#name(node)).join(', ');
  }

  #round(round: number): string {
    return roundWords(round, this.#witness.names);
  }

  #fail(node: number, words: string): never {
    throw new OracleViolation('reads', words, this.#name(node));
  }
}

/** True if `promised` is above `round` and has a different number or owner. */
function isAbove(promised: number, round: number): boolean {
  return promised - (promised % stepsOfOwner) > round;
}
