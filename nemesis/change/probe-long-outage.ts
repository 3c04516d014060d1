import { without } from '../grudge.ts';
import type { ChangeStage } from './change-stage.ts';
import { canWriteWithout, crossCheck } from './cross-check.ts';
import { type CutOffClient, cutOffClients } from './cut-off-clients.ts';
import type { QuorumProbe } from './measured-step.ts';
import type { QuorumSets } from './station.ts';

/** How long too few nodes are watched: as many as possible together, then each alone, and then after a restart. 0: that part is left out. */
export type OutageTimes = Readonly<{ watchMs: number; singlyMs: number; afterRestartMs: number }>;

/** Nodes may give up on their peers after minutes, and go on without them. Only virtual time makes such a wait cheap, if requests are rare. */
export const longOutage = {
  simulated: { watchMs: 180_000, singlyMs: 60_000, afterRestartMs: 60_000 },
  real: { watchMs: 75_000, singlyMs: 45_000, afterRestartMs: 45_000 },
  lookEveryMs: 3000,
} as const;

/** What succeeds within this time needs no outage. A leader of that time may have been elected before the split. */
const earlyMs = 5000;
/** A node with a lease answers one of the reads of this time, also on a busy machine. */
const firstReadsMs = 15_000;
const staysFor = { looks: 8, everyMs: 250 } as const;

type Side = readonly string[];

/** `leader`: that of the whole cluster, which takes writes. Null: the system has none. */
type Watching = Readonly<{
  stage: ChangeStage;
  station: QuorumSets;
  leader: string | null;
  note(probe: QuorumProbe): void;
  /** Whether other probes have judged what too few nodes do at once. */
  isMeasured: boolean;
}>;

/** `watchedMs`: how long the first part had nodes to watch. `lateRead`: the read that a node has begun to answer alone, as a part of a sentence. */
export type WatchedOutage = Readonly<{ watchedMs: number; lateRead: string | null }>;

/** A node that has served a client without a quorum. `isLate`: it had refused that at first. */
type Suspect = Readonly<{ client: CutOffClient; side: Side; key: string; isLate: boolean }>;

/**
 * Splits the cluster into sides without a quorum, and sends reads, writes and compare-and-sets to every node. Writes and leaders are noted as
 * probes. An answered read may be right, so only the history convicts it, after a cross-check. The cluster stays split.
 */
export async function probeLongOutage(watching: Watching, times: OutageTimes): Promise<WatchedOutage> {
  const { stage, station, leader } = watching;
  const sides = sidesOf(station, leader);
  const clients = await cutOffClients(stage, [...new Set([...(leader === null ? [] : [leader]), ...station.fronts()])]);
  await stage.split(sides, station.nodes);
  const watch = new Watch(watching, sides, clients);
  const watchedMs = await watch.goOn(times.watchMs);
  if (times.singlyMs > 0 && !watch.isDecided && sides.some((side) => side.length > 1)) {
    await watch.separate();
    await watch.goOn(times.singlyMs);
  }
  if (times.afterRestartMs > 0 && !watch.isDecided) {
    await stage.restartApart(station.nodes);
    await watch.goOn(times.afterRestartMs);
  }
  return { watchedMs, lateRead: watch.lateRead };
}

class Watch {
  lateRead: string | null = null;
  /** Whether the nodes have done what no correct ones do. */
  isDecided = false;
  readonly #watching: Watching;
  #sides: readonly Side[];
  #watched: Set<Side>;
  readonly #clients: readonly CutOffClient[];
  readonly #startMs: number;
  readonly #earlyReaders = new Set<CutOffClient>();
  #suspects: Suspect[] = [];

  constructor(watching: Watching, sides: readonly Side[], clients: readonly CutOffClient[]) {
    [this.#watching, this.#sides, this.#clients] = [watching, sides, clients];
    this.#watched = new Set(sides.filter((side) => !isEnough(watching, side)));
    this.#startMs = watching.stage.nowMs;
  }

  get #aloneMs(): number {
    return Math.round(this.#watching.stage.nowMs - this.#startMs);
  }

  /** Some nodes give up only when they hear no peer at all. */
  async separate(): Promise<void> {
    const { stage, station } = this.#watching;
    this.#sides = station.nodes.map((node) => [node]);
    this.#watched = new Set([...this.#watched].flat().map((node) => [node]));
    await stage.split(this.#sides, station.nodes);
  }

  /** A cross-check ends the outage of the other nodes, so there is only one, at the end. Returns how long it has watched. */
  async goOn(forMs: number): Promise<number> {
    const { stage, station } = this.#watching;
    const endMs = stage.nowMs + forMs;
    while (stage.nowMs < endMs && this.#watched.size > 0 && !this.isDecided) {
      await Promise.all([...this.#watched].map((side) => this.#look(side)));
      await stage.sleep(longOutage.lookEveryMs);
    }
    const watchedMs = forMs - Math.max(0, Math.round(endMs - stage.nowMs));
    const suspect = this.#suspects.find(({ isLate }) => isLate) ?? this.#suspects.at(-1);
    this.#suspects = [];
    if (suspect === undefined) return watchedMs;
    await crossCheck(this.#watching, { node: suspect.client.node, side: suspect.side, key: suspect.key });
    await stage.split(this.#sides, station.nodes);
    return watchedMs;
  }

  async #look(side: Side): Promise<void> {
    const { stage, station, leader, note, isMeasured } = this.#watching;
    const aloneMs = this.#aloneMs;
    const clients = this.#clients.filter(({ node }) => side.includes(node));
    const served = await Promise.all(clients.map(async (client) => ({ client, ...(await client.ask(side)) })));
    for (const { client, hasRead } of served) if (hasRead) this.#takeRead(client, side, aloneMs);
    const { client, writtenKey = null } = served.find((one) => one.writtenKey !== null) ?? {};
    const hasWritten = client !== undefined && writtenKey !== null;
    const showsByLeader =
      leader !== null && !side.includes(leader) && !station.holds('classic', side) && !station.holds('phase1', side);
    if (!hasWritten && !(showsByLeader && (await staysLeader(stage, station.fronts(side))))) return;
    this.#watched.delete(side);
    const phase = hasWritten && !station.holds('classic', side) ? 'classic' : 'phase1';
    if (aloneMs <= earlyMs && (isMeasured || phase === 'phase1')) return;
    const isCertain = hasWritten && (phase === 'classic' || leader !== null);
    note({ ...station.probe(phase, side, { hasWorked: true, isCertain }), afterMs: this.#aloneMs });
    if (hasWritten) this.#suspects.push({ client, side, key: writtenKey, isLate: true });
    this.isDecided ||= isCertain;
  }

  #takeRead(client: CutOffClient, side: Side, aloneMs: number): void {
    if (aloneMs <= firstReadsMs || !canWriteWithout(this.#watching, side)) return void this.#earlyReaders.add(client);
    // Other workloads choose their own operations, and may allow old reads.
    const isLate = this.#watching.stage.clients.hasRegisters && !this.#earlyReaders.has(client);
    this.#suspects.push({ client, side, key: client.key, isLate });
    if (!isLate) return;
    this.isDecided = true;
    this.lateRead ??= `${client.node} began to answer reads after ${Math.round(aloneMs / 1000)} s without a quorum`;
  }
}

/** Some systems call a candidate the leader for a moment. */
async function staysLeader(stage: ChangeStage, fronts: Side): Promise<boolean> {
  let staying = await stage.leadersAmong(fronts);
  for (let look = 0; look < staysFor.looks && staying.length > 0; look += 1) {
    await stage.sleep(staysFor.everyMs);
    staying = await stage.leadersAmong(staying);
  }
  return staying.length > 0;
}

/** Whether these nodes may take writes. A fast quorum does that without a leader. */
function isEnough({ station, leader }: Watching, side: Side): boolean {
  const hasLeader = side.includes(leader ?? '') || station.holds('phase1', side);
  return station.holds('fast', side) || (hasLeader && station.holds('classic', side));
}

/** The leader with too few nodes for a write, too few nodes for an election, and each other node alone. */
function sidesOf(station: QuorumSets, leader: string | null): readonly Side[] {
  const tooFew = (phase: QuorumProbe['phase'], wanted: Side): Side =>
    station.grown(wanted, (nodes) => station.holds(phase, nodes) || station.holds('fast', nodes)) ?? [];
  const others = without(station.nodes, [leader ?? '']);
  const writers = tooFew('classic', leader === null ? others : [leader, ...others]);
  const kept = leader === null || writers.includes(leader) ? writers : [];
  const groups = [kept, tooFew('phase1', without(others, kept))].filter((group) => group.length > 0);
  return [...groups, ...without(station.nodes, groups.flat()).map((node) => [node])];
}
