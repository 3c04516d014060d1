import { without } from '../grudge.ts';
import { type ChangeStage } from './change-stage.ts';
import type { QuorumProbe } from './measured-step.ts';
import type { Station } from './station.ts';

/** `holders`: the nodes that a read of old data should do without. `readOld` is called once, when only a smallest quorum is connected. */
export type Probing = Readonly<{
  stage: ChangeStage;
  station: Station;
  holders: readonly string[];
  readOld(fronts: readonly string[]): Promise<void>;
  /** Waits until the whole cluster takes writes. Returns its leader; null: the system has none. */
  settle(): Promise<string | null>;
  note(...probes: readonly QuorumProbe[]): void;
}>;

/** Too few nodes get this time for an election, and at least a multiple of the time that enough nodes have taken. */
const noElection = { msMin: 5000, factor: 3 } as const;
/** Some systems call a candidate the leader for a moment. */
const leadsMs = 1000;
const lookEveryMs = 250;
/** A leader that has its classic quorum needs no election. */
const classicPatienceMs = 5000;

/**
 * Measures the quorums of nodes with a leader. Each round tests the writes of one leader, and then lets other nodes try to elect the next.
 * Before the last one, all nodes restart. If possible, the cluster is not whole between these stages, because a node may get its new
 * quorums only with its next election.
 */
export async function probeLeaders(probing: Probing, rounds: number): Promise<void> {
  const { stage, station, holders } = probing;
  const candidates = new Set<string>();
  let electionMs = 0;
  for (let round = 0; round < rounds; round += 1) {
    // First come the nodes without old data, and in later rounds those that have not stood yet.
    const spared = round === 0 ? holders : [...candidates];
    const order = [...without(station.nodes, spared), ...spared.toReversed()];
    if (round > 0 && round === rounds - 1) await stage.restartAll(station.nodes);
    let leader = await probing.settle();
    if (leader === null) return;
    const helpers = await probeWrites(probing, { leader, order, mayOverlap: round > 0 });
    // A candidate could add the promises from before a cut to those after it.
    if (tooFewVoters(station, without(order, [leader]))?.some((node) => helpers.includes(node)) === true) {
      await stage.release();
      leader = (await probing.settle()) ?? leader;
    }
    const wanted = without(order, [leader]);
    const waitMs = Math.min(stage.patienceMs, Math.max(noElection.msMin, noElection.factor * electionMs));
    const refusal = await probeTooFewVoters(probing, wanted, waitMs);
    const enough = station.shrunk([leader, ...wanted.toReversed()], (nodes) => station.holdsBoth(nodes)) ?? [];
    await stage.keepOnly(enough, station.nodes, 'partition');
    const startMs = stage.nowMs;
    const hasWorked = await stage.writes(station.fronts(enough), enough, stage.patienceMs);
    const tookMs = hasWorked && !enough.includes(leader) ? stage.nowMs - startMs : 0;
    probing.note(...station.probesOfBoth(enough, hasWorked));
    for (const node of refusal?.nodes ?? enough) candidates.add(node);
    if (round === 0 && hasWorked) await probing.readOld(station.fronts(enough));
    await stage.release();
    electionMs = Math.max(electionMs, tookMs, round === 0 ? await wholeElectionMs(probing) : 0);
    // A wait that was shorter than an election has shown nothing.
    if (refusal !== null && (refusal.hasWorked || electionMs <= waitMs)) probing.note(refusal);
  }
}

/** The time from the loss of a steady leader to the next one. The timers of other elections have begun while too few nodes were left. */
async function wholeElectionMs({ stage, station, settle }: Probing): Promise<number> {
  const others = without(station.nodes, [(await settle()) ?? '']);
  if (!station.holdsBoth(others)) return noElection.msMin + 1; // it cannot be timed, so the later waits are long ones
  await stage.keepOnly(others, station.nodes, 'partition');
  const startMs = stage.nowMs;
  // Some nodes stand for election only when they get a request.
  while ((await stage.leadersAmong(station.fronts(others))).length === 0 && stage.nowMs - startMs < stage.patienceMs) {
    await stage.writes(station.fronts(others), others, lookEveryMs);
    await stage.sleep(lookEveryMs);
  }
  const tookMs = stage.nowMs - startMs;
  await stage.release();
  return tookMs;
}

/** Tests the leader with the last nodes of `order`, and returns those. `mayOverlap`: they may be needed for the next election too. */
async function probeWrites(
  { stage, station, note }: Probing,
  { leader, order, mayOverlap }: Readonly<{ leader: string; order: readonly string[]; mayOverlap: boolean }>,
): Promise<readonly string[]> {
  const others = without(order, [leader]);
  const voters = tooFewVoters(station, others) ?? [];
  // To leave a fast round, a leader needs a phase-1 quorum too.
  const smallest = station.hasFast ? null : station.shrunk(others, (nodes) => station.holds('classic', nodes));
  const enough = mayOverlap || smallest?.every((node) => !voters.includes(node)) === true ? smallest : null;
  if (enough !== null) {
    await stage.keepOnly(enough, station.nodes, 'partition');
    const withinMs = station.holds('phase1', enough) ? stage.patienceMs : classicPatienceMs + stage.answerMs;
    const hasWorked = await stage.writes([leader], enough, withinMs);
    note(station.probe('classic', enough, { hasWorked, isCertain: false }));
  }
  const canChoose = (nodes: readonly string[]): boolean =>
    station.holds('classic', nodes) || station.holds('fast', nodes);
  const tooFew = station.grown([leader, ...others.toReversed()], canChoose);
  if (tooFew?.includes(leader) !== true) return enough ?? [];
  const helpers = station.hasFast ? await leaveFastRound({ stage, station }, leader, tooFew) : [];
  await stage.keepOnly(tooFew, station.nodes, 'partition');
  const hasWorked = await stage.writes([leader], tooFew, stage.answerMs);
  // The leader may be in a fast round again, and then no classic quorum would do without a phase-1 quorum.
  if (hasWorked || !station.hasFast || station.holds('phase1', tooFew))
    note(station.probe('classic', tooFew, { hasWorked, isCertain: true }));
  return [...tooFew, ...helpers, ...(enough ?? [])];
}

/** Lets the leader take a write with `kept` and as few others as a classic round needs, unless those are a fast quorum. Returns them. */
async function leaveFastRound(
  { stage, station }: Pick<Probing, 'stage' | 'station'>,
  leader: string,
  kept: readonly string[],
): Promise<readonly string[]> {
  const both = station.shrunk(without(station.nodes, kept), (nodes) => station.holdsBoth(nodes));
  if (both === null || station.holds('fast', both)) return [];
  await stage.keepOnly(both, station.nodes, 'partition');
  await stage.writes([leader], both, classicPatienceMs + stage.answerMs);
  return both;
}

function tooFewVoters(station: Station, wanted: readonly string[]): readonly string[] | null {
  return station.grown(wanted, (nodes) => station.holds('phase1', nodes));
}

/** Leaves the first of the `wanted` nodes connected, but one too few for an election. Null: that can show nothing. */
async function probeTooFewVoters(
  { stage, station }: Probing,
  wanted: readonly string[],
  waitMs: number,
): Promise<QuorumProbe | null> {
  const tooFew = tooFewVoters(station, wanted);
  const fronts = station.fronts(tooFew ?? []);
  if (tooFew === null || (await stage.leadersAmong(fronts)).length > 0) return null;
  await stage.keepOnly(tooFew, station.nodes, 'partition');
  // A fast quorum takes writes without a leader.
  const showsByWrites = station.holds('classic', tooFew) && !station.holds('fast', tooFew);
  const endMs = stage.nowMs + waitMs;
  let leading: Readonly<{ node: string | undefined; sinceMs: number }> = { node: undefined, sinceMs: 0 };
  for (let turn = 0; stage.nowMs < endMs || (leading.node !== undefined && stage.nowMs < endMs + leadsMs); turn += 1) {
    const [node] = await stage.leadersAmong(fronts);
    if (node !== leading.node) leading = { node, sinceMs: stage.nowMs };
    // Some nodes stand for election only when they get a request.
    const front = node ?? fronts[turn % fronts.length] ?? '';
    const hasWritten = await stage.writes([front], tooFew, node === undefined ? lookEveryMs : stage.answerMs);
    if (hasWritten && showsByWrites) return station.probe('phase1', tooFew, { hasWorked: true, isCertain: true });
    const hasLed = node !== undefined && stage.nowMs - leading.sinceMs >= leadsMs;
    if (hasLed && !showsByWrites && (await stage.leadersAmong([node])).length > 0)
      return station.probe('phase1', tooFew, { hasWorked: true, isCertain: false });
    if (hasWritten) await stage.sleep(lookEveryMs);
  }
  return station.probe('phase1', tooFew, { hasWorked: false, isCertain: true });
}
