import { without } from '../grudge.ts';
import { type ChangeStage, patienceMs } from './change-stage.ts';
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
 * If possible, the cluster is not whole between these stages, because a node may get its new quorums only with its next election.
 */
export async function probeLeaders(probing: Probing, rounds: number): Promise<void> {
  const { stage, station, holders } = probing;
  const candidates = new Set<string>();
  let electionMs = 0;
  for (let round = 0; round < rounds; round += 1) {
    // First come the nodes without old data, and in later rounds those that have not stood yet.
    const spared = round === 0 ? holders : [...candidates];
    const order = [...without(station.nodes, spared), ...spared.toReversed()];
    let leader = await probing.settle();
    if (leader === null) return;
    const helpers = await probeWrites(probing, { leader, order, mayOverlap: round > 0 });
    // A candidate could add the promises from before a cut to those after it.
    if (tooFewVoters(station, without(order, [leader]))?.some((node) => helpers.includes(node)) === true) {
      await stage.release();
      leader = (await probing.settle()) ?? leader;
    }
    const wanted = without(order, [leader]);
    const waitMs = Math.min(patienceMs, Math.max(noElection.msMin, noElection.factor * electionMs));
    const refusal = await probeTooFewVoters(probing, wanted, waitMs);
    const enough = station.shrunk([leader, ...wanted.toReversed()], (nodes) => station.holdsBoth(nodes)) ?? [];
    await stage.keepOnly(enough, station.nodes, 'partition');
    const startMs = stage.nowMs;
    const hasWorked = await stage.writes(station.fronts(enough), enough, patienceMs);
    const tookMs = hasWorked && !enough.includes(leader) ? stage.nowMs - startMs : 0;
    electionMs = Math.max(electionMs, tookMs);
    probing.note(...station.probesOfBoth(enough, hasWorked));
    // A wait that was shorter than an election has shown nothing.
    if (refusal !== null && (refusal.hasWorked || tookMs <= waitMs)) probing.note(refusal);
    for (const node of refusal?.nodes ?? enough) candidates.add(node);
    if (round === 0 && hasWorked) await probing.readOld(station.fronts(enough));
    await stage.release();
  }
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
    const withinMs = station.holds('phase1', enough) ? patienceMs : classicPatienceMs + stage.answerMs;
    const hasWorked = await stage.writes([leader], enough, withinMs);
    note(station.probe('classic', enough, { hasWorked, isCertain: false }));
  }
  const canChoose = (nodes: readonly string[]): boolean =>
    station.holds('classic', nodes) || station.holds('fast', nodes);
  const tooFew = station.grown([leader, ...others.toReversed()], canChoose);
  if (tooFew?.includes(leader) !== true) return enough ?? [];
  await stage.keepOnly(tooFew, station.nodes, 'partition');
  const hasWorked = await stage.writes([leader], tooFew, stage.answerMs);
  note(station.probe('classic', tooFew, { hasWorked, isCertain: true }));
  return [...tooFew, ...(enough ?? [])];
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
