import { OperatingError } from '#foundation';
import type { SteadyLoad } from '#harness/doctor';
import { waitOnClock } from '#harness/injectors';
import type { Cluster } from '#interfaces';
import { namesInWords } from './measure-results.ts';

/** What a wait for progress saw. `isSeen` is null if the wait proves nothing. */
export type WaitResult = Readonly<{ isSeen: boolean | null; afterMs: number; sentence: string }>;

/** Time for messages of killed nodes to arrive. */
const drainMs = 500;
const statusTimeoutMs = 1000;
/** A node that leads only for a moment may have been replaced when it is killed or kept. */
const steadyMs = 1000;

/** A cluster under load whose nodes are only killed, never restarted. So it also suits systems that keep nothing on disk. */
export class ObservedCluster {
  readonly #cluster: Pick<Cluster, 'nodes' | 'clock' | 'faults' | 'status' | 'unexpectedExits'>;
  readonly #load: Pick<SteadyLoad, 'countFromNow' | 'lastError'>;
  readonly #signal: AbortSignal;
  #alive: readonly string[];

  constructor(
    cluster: Pick<Cluster, 'nodes' | 'clock' | 'faults' | 'status' | 'unexpectedExits'>,
    load: Pick<SteadyLoad, 'countFromNow' | 'lastError'>,
    signal: AbortSignal,
  ) {
    this.#cluster = cluster;
    this.#load = load;
    this.#signal = signal;
    this.#alive = cluster.nodes;
  }

  get alive(): readonly string[] {
    return this.#alive;
  }

  get killed(): readonly string[] {
    return this.#cluster.nodes.filter((node) => !this.#alive.includes(node));
  }

  /** Waits until writes succeed and exactly one node leads. @throws OperatingError NO_LEADER */
  async settledLeader(timeoutMs: number): Promise<string> {
    const writes = await this.writes(timeoutMs);
    if (writes.isSeen !== true) {
      const { lastError } = this.#load;
      const why = lastError === null ? '' : `; the last error was: ${lastError}`;
      throw new OperatingError('NO_LEADER', `no write succeeded although all nodes were up${why}`);
    }
    return this.steadyLeader(timeoutMs);
  }

  /** Waits until one node has been the only leader for a second. @throws OperatingError NO_LEADER */
  async steadyLeader(timeoutMs: number): Promise<string> {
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
    const reports = await Promise.all(this.#alive.map((node) => this.#cluster.status(node, statusTimeoutMs)));
    return this.#alive.filter((_, place) => reports[place]?.leads === true);
  }

  /** Kills all other nodes at once. @throws OperatingError NODE_NOT_KILLED */
  async keepOnly(living: readonly string[]): Promise<void> {
    const nodes = this.#alive.filter((node) => !living.includes(node));
    if (nodes.length === 0) return;
    const fault = await this.#cluster.faults.inject({ kind: 'kill', nodes }, this.#signal);
    const { effective, evidence } = await fault.probe(this.#signal);
    if (!effective) {
      throw new OperatingError('NODE_NOT_KILLED', `${namesInWords(nodes)} could not be killed: ${evidence}`);
    }
    this.#alive = living;
    await this.#cluster.clock.sleep(drainMs, this.#signal);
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

  /** Waits until a living node reports that it leads. */
  async leader(timeoutMs: number): Promise<WaitResult> {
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

  /** Returns the time that it took. @throws OperatingError NODE_EXITED, because then fewer nodes were up than planned */
  async #wait(timeoutMs: number, condition: () => boolean | Promise<boolean>): Promise<number> {
    const { clock } = this.#cluster;
    const startNs = clock.nowNs();
    const exit = () => this.#cluster.unexpectedExits()[0];
    const patience = { timeoutMs, everyMs: 100, signal: this.#signal };
    await waitOnClock(clock, async () => exit() !== undefined || (await condition()), patience);
    const exited = exit();
    if (exited !== undefined)
      throw new OperatingError('NODE_EXITED', `${exited.node} ended by itself: ${exited.status}`);
    return (clock.nowNs() - startNs) / 1e6;
  }
}

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`;
}
