import { without } from '../grudge.ts';
import { type ChangeStage, type DirectedRequest } from './change-stage.ts';
import type { MeasuredStep } from './measured-step.ts';
import type { Station } from './station.ts';

/** Keys that were written together, and the only nodes that were up then. A read may copy a key, so each is read only once. */
type Batch = Readonly<{ holders: readonly string[]; keys: string[] }>;

/** After each step, so many keys of each earlier setting are read. */
const keysPerStep = 10;
/** A leader that needs more than a classic quorum shows that in this time. */
const classicPatienceMs = 3000;

/** The data that only the smallest quorums of each setting have got. */
export class OldKeys {
  readonly #stage: ChangeStage;
  readonly #batches: Batch[] = [];

  constructor(stage: ChangeStage) {
    this.#stage = stage;
  }

  /** The nodes that a read should do without, those of the oldest data first. */
  get holders(): readonly string[] {
    return [...new Set(this.#batches.flatMap(({ holders }) => holders))];
  }

  get due(): number {
    return this.#batches.reduce((sum, { keys }) => sum + Math.min(keysPerStep, keys.length), 0);
  }

  /**
   * Writes the keys for all `later` settings. The other nodes are down meanwhile, because a partition would only delay their messages. Nodes
   * that leave soon get the data. Returns the set that took no write; null: all keys are written.
   */
  async write(station: Station, later: readonly Station[], hasLeader: boolean): Promise<readonly string[] | null> {
    const stage = this.#stage;
    if (!stage.clients.hasRegisters || later.length === 0) return null;
    const staying = station.nodes.filter((node) => later.every(({ nodes }) => nodes.includes(node)));
    const spared = [...staying.toReversed(), ...without(station.nodes, staying).toReversed()];
    const both = station.shrunk(spared, (nodes) => station.holdsBoth(nodes)) ?? station.nodes;
    await stage.keepOnly(both, station.nodes, 'kill');
    if (!(await stage.writes(station.fronts(both), both, stage.patienceMs))) return both;
    const holders = hasLeader && !station.hasFast ? await this.#classicOnly(station, both, spared) : both;
    const keys = Array.from({ length: keysPerStep * later.length }, () => stage.clients.freshKey());
    const fronts = new Fronts(stage, station.fronts(holders));
    for (const key of keys) if ((await fronts.insist({ f: 'write', key })) === null) return holders;
    // A step may have left the nodes with files that they do not find again.
    if (this.#batches.length > 0) await stage.keepOnly([], station.nodes, 'kill');
    this.#batches.push({ holders, keys });
    await stage.release();
    return null;
  }

  /** Reads the keys that are due, through the `fronts`. It ends at the first one that gets no answer. */
  async read(fronts: readonly string[]): Promise<MeasuredStep['oldKeys']> {
    const counts = { due: this.due, read: 0, lost: 0 };
    const through = new Fronts(this.#stage, fronts);
    for (const key of this.#batches.flatMap(({ keys }) => keys.splice(0, keysPerStep))) {
      const answer = await through.insist({ f: 'read', key });
      if (answer === null) break;
      counts[answer.value === null ? 'lost' : 'read'] += 1;
    }
    return counts;
  }

  /** Kills further nodes, if the leader takes writes without them. */
  async #classicOnly(station: Station, both: readonly string[], spared: readonly string[]): Promise<readonly string[]> {
    const stage = this.#stage;
    const leaders = await stage.leadersAmong(station.fronts(both));
    const fewer = station.shrunk(without(spared, leaders), (nodes) => station.holds('classic', nodes), both) ?? both;
    if (leaders.length !== 1 || fewer.length === both.length) return both;
    await stage.keepOnly(fewer, station.nodes, 'kill');
    if (await stage.writes(leaders, fewer, classicPatienceMs + stage.answerMs)) return fewer;
    await stage.keepOnly(both, station.nodes, 'kill');
    return both;
  }
}

/**
 * Performs the step of a runbook in which every key is read or written again. Nothing says whether a read writes its value back, so each
 * key is also written, with the value that it has. Returns the key that got no answer; null: all did.
 */
export async function rewriteKeys(stage: ChangeStage, station: Station): Promise<string | null> {
  const fronts = new Fronts(stage, station.fronts());
  for (const key of stage.clients.keys()) {
    const read = await fronts.insist({ f: 'read', key });
    if (read === null) return key;
    if (read.value !== null && (await fronts.insist({ f: 'write', key, again: read.value })) === null) return key;
  }
  return null;
}

/** Sends each request first to the node that has answered the one before, because the others may refuse it. */
class Fronts {
  readonly #stage: ChangeStage;
  #nodes: readonly string[];

  constructor(stage: ChangeStage, nodes: readonly string[]) {
    [this.#stage, this.#nodes] = [stage, nodes];
  }

  async insist(request: DirectedRequest): ReturnType<ChangeStage['insist']> {
    const answer = await this.#stage.insist(this.#nodes, () => request, { withinMs: this.#stage.patienceMs });
    if (answer !== null && this.#nodes.includes(answer.node)) this.#nodes = [...new Set([answer.node, ...this.#nodes])];
    return answer;
  }
}
