import { OperatingError } from '#foundation';
import type { Cluster, Fault } from '#interfaces';
import type { AddFault } from '../fault-actions.ts';
import { completeGrudge, without } from '../grudge.ts';
import { StagedFault } from '../staged-fault.ts';

/** A request for one register. A write gets a new value, unless it writes one `again`. A `cas` expects `from`. Without registers, the workload chooses the next operation in its place. */
export type DirectedRequest = Readonly<{ f: 'read' | 'write' | 'cas'; key: string; again?: unknown; from?: unknown }>;

/** `node`: the one that answered. `value`: the one that was read or written. */
export type DirectedAnswer = Readonly<{ isOk: boolean; isWrite: boolean; node: string; value: unknown }>;

/** The clients while a change is measured. */
export interface ChangeClients {
  readonly hasRegisters: boolean;
  readonly hasCas: boolean;
  /** Holds the usual operations back. */
  begin(): unknown;
  /** The usual operations go on. */
  end(): void;
  freshKey(): string;
  /** The keys that have had a value. */
  keys(): readonly string[];
  /** `giveUp` ends a request that is still open, so that its client is free. */
  ask(node: string, request: DirectedRequest): Readonly<{ answer: Promise<DirectedAnswer>; giveUp(): void }>;
}

export type ChangeStageParts = Readonly<{
  cluster: Pick<Cluster, 'clock' | 'status' | 'unexpectedExits' | 'gate'>;
  clients: ChangeClients;
  addFault: AddFault;
  signal: AbortSignal;
  /** The time that the system may take for a failover. Default: it promises none. */
  failoverMs?: number | undefined;
}>;

/** A quorum may have to start, to connect and to elect a leader on a busy machine. */
const patienceMsMin = 30_000;
/** Connected nodes answer within a few times their usual latency, and always within this time. */
const answerMsMin = 1000;
const latenciesPerAnswer = 10;
const retryMs = 100;
const statusTimeoutMs = 500;
/** The last messages of nodes that were cut off or killed arrive within this time. */
const drainMs = 50;

/** What all parts of a measured change need: requests to chosen nodes, and faults that leave only some nodes. */
export class ChangeStage {
  readonly cluster: ChangeStageParts['cluster'];
  readonly clients: ChangeClients;
  readonly signal: AbortSignal;
  /** The time in which a quorum has to take a write. */
  readonly patienceMs: number;
  readonly #faults: StagedFault;
  readonly #addFault: AddFault;
  #latencyMs = 0;

  constructor({ cluster, clients, addFault, signal, failoverMs = 0 }: ChangeStageParts) {
    this.patienceMs = Math.max(patienceMsMin, failoverMs);
    [this.cluster, this.clients, this.signal] = [cluster, clients, signal];
    this.#addFault = addFault;
    this.#faults = new StagedFault({ inject: addFault, clock: cluster.clock });
  }

  get nowMs(): number {
    return this.cluster.clock.nowNs() / 1e6;
  }

  /** The time in which nodes that need no election take a write, if they can. */
  get answerMs(): number {
    return Math.ceil(Math.max(answerMsMin, latenciesPerAnswer * this.#latencyMs));
  }

  /** @throws OperatingError NODE_EXITED, because then fewer nodes are up than planned */
  async sleep(delayMs: number): Promise<void> {
    await this.cluster.clock.sleep(delayMs, this.signal);
    const [exit] = this.cluster.unexpectedExits();
    if (exit !== undefined) throw new OperatingError('NODE_EXITED', `${exit.node} ended by itself: ${exit.status}`);
  }

  /** Leaves only `kept` connected. Each of the other `nodes` is alone, or down. @throws Error unless that has taken effect */
  async keepOnly(kept: readonly string[], nodes: readonly string[], how: 'partition' | 'kill'): Promise<void> {
    const others = without(nodes, kept);
    if (others.length === 0) return this.release();
    if (how === 'partition') return this.split([kept], nodes);
    const kills = others.map((node): Fault => ({ kind: how, nodes: [node] }));
    await this.#enter(how, kills, kept);
  }

  /** Leaves the nodes of each group connected. Each of the other `nodes` is alone. @throws Error unless that has taken effect */
  split(groups: readonly (readonly string[])[], nodes: readonly string[]): Promise<void> {
    const grudge = completeGrudge([...groups, ...without(nodes, groups.flat()).map((node) => [node])]);
    return this.#enter('partition', [{ kind: 'partition', variant: 'tight-classic', grudge }], groups.flat());
  }

  async #enter(name: string, faults: readonly Fault[], kept: readonly string[]): Promise<void> {
    await this.#faults.enter({ name, faults, forMs: null }, this.signal);
    const { effective, evidence } = await this.#faults.probe(this.signal);
    if (!effective) throw new Error(`${kept.join(', ')} could not be left alone: ${evidence}`);
    await this.sleep(drainMs);
  }

  /** An ordinary restart, after which a node may have lost what it has got with a step. */
  async restartAll(nodes: readonly string[]): Promise<void> {
    await this.keepOnly([], nodes, 'kill');
    await this.release();
  }

  /** Restarts all nodes while they stay split. None has to become ready without its peers. */
  async restartApart(nodes: readonly string[]): Promise<void> {
    const kill = await this.#addFault({ kind: 'kill', nodes }, { mayOverlap: true });
    await this.sleep(drainMs);
    await kill.heal(this.signal);
  }

  release(): Promise<void> {
    return this.#faults.heal(this.signal);
  }

  /** Null: it has not succeeded in time. */
  async ask(node: string, request: DirectedRequest, withinMs: number): Promise<DirectedAnswer | null> {
    const { answer, giveUp } = this.clients.ask(node, request);
    const [startMs, answered] = [this.nowMs, new AbortController()];
    const late = this.cluster.clock.sleep(withinMs, AbortSignal.any([this.signal, answered.signal]));
    const seen = await Promise.race([answer, late.catch(() => undefined)]);
    answered.abort(null);
    giveUp();
    this.signal.throwIfAborted();
    if (seen?.isOk !== true) return null;
    // The fastest answers show the latency, because others may have waited for an election.
    this.#latencyMs = Math.min(this.nowMs - startMs, this.#latencyMs === 0 ? Infinity : 2 * this.#latencyMs);
    return seen;
  }

  /** Sends a request to the `fronts` in turn, until one of the `answering` nodes says that it has succeeded. Null: none did in time. */
  async insist(
    fronts: readonly string[],
    request: () => DirectedRequest,
    { withinMs, answering }: Readonly<{ withinMs: number; answering?: readonly string[] }>,
  ): Promise<DirectedAnswer | null> {
    const endMs = this.nowMs + withinMs;
    for (let turn = 0; this.nowMs < endMs; ) {
      const asked = request();
      // A slow node gets more time in each round of turns.
      const attemptMs = Math.min(endMs - this.nowMs, this.answerMs * (1 + Math.floor(turn / fronts.length)));
      const answer = await this.ask(fronts[turn % fronts.length] ?? '', asked, attemptMs);
      if (answer !== null && asked.f === 'write' && !answer.isWrite) continue;
      if (answer !== null && answering?.includes(answer.node) !== false) return answer;
      turn += 1;
      await this.sleep(retryMs);
    }
    return null;
  }

  /** Whether the `connected` nodes take a write through one of the `fronts` in time. */
  async writes(fronts: readonly string[], connected: readonly string[], withinMs: number): Promise<boolean> {
    const request = (): DirectedRequest => ({ f: 'write', key: this.clients.freshKey() });
    return (await this.insist(fronts, request, { withinMs, answering: connected })) !== null;
  }

  /** Those of the nodes that report that they lead. */
  async leadersAmong(nodes: readonly string[]): Promise<readonly string[]> {
    const reports = await Promise.all(nodes.map((node) => this.cluster.status(node, statusTimeoutMs)));
    return nodes.filter((_, place) => reports[place]?.leads === true);
  }
}
