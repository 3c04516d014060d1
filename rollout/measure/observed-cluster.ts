import { OperatingError } from '#foundation';
import { waitOnClock } from '#harness/cluster';
import type { SteadyLoad } from '#harness/run';
import type { ActiveFault, BasicFault, Cluster } from '#interfaces';
import { type AddFault, clientNodes, longOutage, votingNodes } from '#nemesis';
import { namesInWords } from './measure-results.ts';

/** What a wait for progress saw. `isSeen` is null if the wait proves nothing. `late`: what was seen only after a long outage. */
export type WaitResult = Readonly<{ isSeen: boolean | null; afterMs: number; sentence: string; late?: Sign }>;

/** What shows progress. */
export type Sign = 'write' | 'leader';

/** What a long wait saw. `isSeen` is true only if the writes never stopped. */
export type LastingWrites = WaitResult & Readonly<{ writes: number; hasStopped: boolean }>;

export type MeasuredCluster = Pick<Cluster, 'nodes' | 'roles' | 'clock' | 'status' | 'unexpectedExits'> &
  Readonly<{ addFault: AddFault }>;

type ObservedLoad = Pick<SteadyLoad, 'countFromNow' | 'lastError'> &
  Partial<Pick<SteadyLoad, 'target' | 'isHeld' | 'together'>>;

/** With the reads between them, these writes use up several hundred prepared instances. */
const lastingWritesMin = 150;
/** Time for messages of killed nodes to arrive. */
const drainMs = 500;
const statusTimeoutMs = 1000;
/** A node that leads only for a moment may have been replaced when it is killed or kept. */
const steadyMs = 1000;
/** After these, a proposer has taken over the keys in use, if it does that. */
const settlingWrites = 10;
/** In a long outage, the clients work for this time between two looks. */
const burstMs = 300;

/**
 * A cluster under load whose nodes are never restarted. So it also suits systems that keep nothing on disk. Without a leader, all
 * operations go to one node, and that proposer stands in for the leader.
 */
export class ObservedCluster {
  readonly hasLeader: boolean;
  /** Whether waits go on after a node has ended by itself. */
  toleratesExits = false;
  /** The time for which `keepWatching` goes on. Null: this cluster is not there to watch an outage. */
  watchMs: number | null = null;
  readonly #cluster: MeasuredCluster;
  readonly #load: ObservedLoad;
  readonly #signal: AbortSignal;
  #alive: readonly string[];

  constructor(cluster: MeasuredCluster, load: ObservedLoad, signal: AbortSignal, hasLeader = true) {
    this.hasLeader = hasLeader;
    this.#cluster = cluster;
    this.#load = load;
    this.#signal = signal;
    this.#alive = cluster.nodes;
    this.#directClients();
  }

  /** The living nodes that take clients. */
  get proposers(): readonly string[] {
    return clientNodes(this.#cluster).filter((node) => this.#alive.includes(node));
  }

  get #proposer(): string | undefined {
    return this.proposers[0];
  }

  #directClients(): void {
    if (!this.hasLeader) this.#load.target = this.#proposer ?? null;
  }

  /** From now on, all nodes that take clients and live now get their operations at the same moments. */
  letOperationsCollide(): void {
    this.#load.together = this.proposers;
  }

  /** The living acceptors. */
  get alive(): readonly string[] {
    return this.#alive.filter((node) => votingNodes(this.#cluster).includes(node));
  }

  get killed(): readonly string[] {
    return this.#cluster.nodes.filter((node) => !this.#alive.includes(node));
  }

  /** The first node that has ended by itself, as a sentence. Null: none has. */
  get firstExit(): string | null {
    const [exit] = this.#cluster.unexpectedExits();
    return exit === undefined ? null : `${exit.node} ended by itself: ${exit.status}`;
  }

  /** Waits until writes succeed and exactly one node leads. @throws OperatingError NO_LEADER */
  async settledLeader(timeoutMs: number): Promise<string> {
    const writes = await this.writes(timeoutMs, this.hasLeader ? 1 : settlingWrites);
    if (writes.isSeen !== true) {
      const { lastError } = this.#load;
      const why = lastError === null ? '' : `; the last error was: ${lastError}`;
      throw new OperatingError('NO_LEADER', `no write succeeded although all nodes were up${why}`);
    }
    return this.steadyLeader(timeoutMs);
  }

  /** Waits until one node has been the only leader for a second. @throws OperatingError NO_LEADER */
  async steadyLeader(timeoutMs: number): Promise<string> {
    if (!this.hasLeader && this.#proposer !== undefined) return this.#proposer;
    const { clock } = this.#cluster;
    const everAlone = new Set<string>();
    let [leaders, sinceNs, isSteady]: [readonly string[], number, boolean] = [[], 0, false];
    await this.#wait(timeoutMs, async () => {
      const now = await this.#leaders();
      if (now.join() !== leaders.join()) [leaders, sinceNs] = [now, clock.nowNs()];
      if (now.length === 1) everAlone.add(now.join());
      isSteady = now.length === 1 && clock.nowNs() - sinceNs >= steadyMs * 1e6;
      return isSteady;
    });
    const [leader] = leaders;
    if (isSteady && leader !== undefined) return leader;
    throw new OperatingError(
      'NO_LEADER',
      everAlone.size > 1
        ? 'the leader kept changing; measuring needs one that stays'
        : `"leader" was true for ${namesInWords(leaders)}, not for one node`,
    );
  }

  /** The living nodes that report that they lead. */
  async #leaders(): Promise<readonly string[]> {
    const { proposers } = this;
    const reports = await Promise.all(proposers.map((node) => this.#cluster.status(node, statusTimeoutMs)));
    return proposers.filter((_, place) => reports[place]?.leads === true);
  }

  /**
   * Kills all other acceptors, and the `proposers`, at once. `holdsClients`: they use up no prepared instances meanwhile.
   * @throws OperatingError NODE_NOT_KILLED
   */
  async keepOnly(
    living: readonly string[],
    { holdsClients = false, proposers = [] }: Readonly<{ holdsClients?: boolean; proposers?: readonly string[] }> = {},
  ): Promise<void> {
    const nodes = [...proposers, ...this.alive.filter((node) => !living.includes(node))];
    if (nodes.length > 0) await this.#takeAway({ kind: 'kill', nodes }, holdsClients);
  }

  /** Pauses all other acceptors during `observe`. @throws OperatingError NODE_NOT_KILLED */
  async whileOnlyAwake<T>(awake: readonly string[], observe: () => Promise<T>): Promise<T> {
    const alive = this.#alive;
    const pause = await this.#takeAway(
      { kind: 'pause', nodes: this.alive.filter((node) => !awake.includes(node)) },
      true,
    );
    const seen = await observe();
    await pause.heal(this.#signal);
    this.#alive = alive;
    return seen;
  }

  async #takeAway(loss: Exclude<BasicFault, { kind: 'partition' }>, holdsClients: boolean): Promise<ActiveFault> {
    const { kind, nodes } = loss;
    const { clock, addFault } = this.#cluster;
    this.#load.isHeld = holdsClients;
    if (holdsClients) await clock.sleep(drainMs, this.#signal);
    const fault = await addFault(loss);
    const { effective, evidence } = await fault.probe(this.#signal);
    if (!effective) {
      const verb = kind === 'kill' ? 'killed' : 'paused';
      throw new OperatingError('NODE_NOT_KILLED', `${namesInWords(nodes)} could not be ${verb}: ${evidence}`);
    }
    this.#alive = this.#alive.filter((node) => !nodes.includes(node));
    this.#directClients();
    await clock.sleep(drainMs, this.#signal);
    this.#load.isHeld = false;
    return fault;
  }

  /** Counts the writes that begin from now on, until there are `wanted`, or until none has succeeded for `stallMs`. */
  async lastingWrites(stallMs: number, wanted: number = lastingWritesMin): Promise<LastingWrites> {
    const counts = this.#load.countFromNow(this.#alive);
    let [writes, afterMs, hasStopped] = [0, 0, false];
    while (writes < wanted && !hasStopped) {
      const before = writes;
      afterMs += await this.#wait(stallMs, () => counts().written > before);
      writes = counts().written;
      hasStopped = writes === before;
    }
    const { invoked } = counts();
    const seen = { afterMs, writes, hasStopped, isSeen: invoked === 0 ? null : !hasStopped };
    if (!hasStopped) return { ...seen, sentence: `${writes} writes succeeded in ${seconds(afterMs)}` };
    const stop = writes === 0 ? 'no write succeeded' : `writes stopped after ${writes}`;
    return { ...seen, sentence: `${stop} in ${seconds(afterMs)} (${invoked} operations)` };
  }

  /** Waits until `wanted` writes that begin from now on have succeeded. */
  async writes(timeoutMs: number, wanted: number = 1): Promise<WaitResult> {
    if (this.#alive.length === 0) return { isSeen: false, afterMs: 0, sentence: 'no nodes remain' };
    const counts = this.#load.countFromNow(this.#alive);
    const afterMs = await this.#wait(timeoutMs, () => counts().written >= wanted);
    const { invoked, written } = counts();
    if (written > 0) return { isSeen: true, afterMs, sentence: `a write succeeded after ${seconds(afterMs)}` };
    if (invoked === 0) return { isSeen: null, afterMs, sentence: 'no client reached a living node' };
    return { isSeen: false, afterMs, sentence: `no write succeeded in ${seconds(afterMs)} (${invoked} operations)` };
  }

  /** Waits until a living node reports that it leads. Without a leader, only a write shows that. */
  async leader(timeoutMs: number): Promise<WaitResult> {
    if (!this.hasLeader) return this.writes(timeoutMs);
    if (this.#alive.length === 0) return { isSeen: false, afterMs: 0, sentence: 'no nodes remain' };
    let leaders: readonly string[] = [];
    const afterMs = await this.#wait(timeoutMs, async () => {
      leaders = await this.#leaders();
      return leaders.length > 0;
    });
    const [leader] = leaders;
    return leader === undefined
      ? { isSeen: false, afterMs, sentence: `nobody led in ${seconds(afterMs)}` }
      : { isSeen: true, afterMs, sentence: `${leader} led after ${seconds(afterMs)}` };
  }

  /** Goes on with a wait that has seen no progress, until `watchMs` are over. Few operations begin meanwhile. */
  async keepWatching(first: WaitResult, sign: Sign = 'write'): Promise<WaitResult> {
    const watchMs = this.watchMs ?? 0;
    if (first.isSeen !== false || first.afterMs >= watchMs || this.#alive.length === 0) return first;
    const { clock } = this.#cluster;
    const counts = this.#load.countFromNow(this.#alive);
    const startNs = clock.nowNs() - first.afterMs * 1e6;
    const byLeader = sign === 'leader' && this.hasLeader;
    let { afterMs } = first;
    for (let leaders: readonly string[] = []; afterMs < watchMs; ) {
      this.#load.isHeld = true;
      await clock.sleep(longOutage.lookEveryMs - burstMs, this.#signal);
      this.#load.isHeld = false;
      await clock.sleep(burstMs, this.#signal);
      const before = leaders;
      leaders = byLeader ? await this.#leaders() : [];
      afterMs = (clock.nowNs() - startNs) / 1e6;
      // Some systems call a candidate the leader for a moment.
      const leader = leaders.find((node) => before.includes(node));
      if (leader !== undefined)
        return { isSeen: true, afterMs, late: 'leader', sentence: `${leader} led after ${seconds(afterMs)}` };
      if (!byLeader && counts().written > 0)
        return { isSeen: true, afterMs, late: 'write', sentence: `a write succeeded after ${seconds(afterMs)}` };
    }
    const nothing = byLeader ? 'nobody led' : 'no write succeeded';
    const operations = byLeader ? '' : ` (${counts().invoked} operations)`;
    return { isSeen: false, afterMs, sentence: `${nothing} in ${seconds(afterMs)}${operations}` };
  }

  /** Returns the time that it took. @throws OperatingError NODE_EXITED, because then fewer nodes were up than planned */
  async #wait(timeoutMs: number, condition: () => boolean | Promise<boolean>): Promise<number> {
    const { clock } = this.#cluster;
    const startNs = clock.nowNs();
    const exit = (): string | null => (this.toleratesExits ? null : this.firstExit);
    const patience = { timeoutMs, everyMs: 100, signal: this.#signal };
    await waitOnClock(clock, async () => exit() !== null || (await condition()), patience);
    const exited = exit();
    if (exited !== null) throw new OperatingError('NODE_EXITED', exited);
    return (clock.nowNs() - startNs) / 1e6;
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
