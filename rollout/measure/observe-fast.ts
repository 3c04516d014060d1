import type { ClaimFacts } from '#definitions';
import type { SteadyLoad } from '#harness/run';
import type { Cluster, SystemProfile } from '#interfaces';
import { type SeenWrite, seeFastWrite } from '#nemesis';
import type { QuorumSystem } from '#quorums';
import { namesInWords } from './measure-results.ts';
import { holds, livingForFast, type ObservedRow, patience, rowOf } from './observe-paths.ts';
import type { ObservedCluster } from './observed-cluster.ts';

export type FastObservation = Readonly<{
  system: QuorumSystem;
  predicted: ObservedRow['predicted'];
  hasClaims: boolean;
  profile: Pick<SystemProfile, 'audit'>;
  observed: ObservedCluster;
  cluster: Pick<Cluster, 'collect' | 'gate' | 'clock'>;
  load: Pick<SteadyLoad, 'invoked' | 'isHeld' | 'repeatWrite'>;
  signal: AbortSignal;
}>;

const writesMin = 30;
/** Some of them are plain writes, and the nodes have time to open a fast round. */
const firstWrites = 10;

/** Keeps a smallest fast quorum, or one node fewer, and sees from the claims or from the messages whether writes take the fast path. */
export function observeFast(observation: FastObservation): Promise<readonly ObservedRow[]> {
  return observation.hasClaims ? observeClaims(observation) : observeMessages(observation);
}

/** The row of a fast path that is known to be hidden before any node starts; null: it may be seen. */
export function hiddenFastRow(hasClaims: boolean, isSimulated: boolean): ObservedRow | null {
  return hasClaims || isSimulated ? null : hidden('on real nodes only "claims" show a fast round');
}

function hidden(why: string): ObservedRow {
  return { killed: null, predicted: 'progress', measured: why, agrees: null, isHidden: true };
}

const blockedRow = hidden('a smallest fast quorum is no phase-1 quorum, so a collision may have stopped its writes');

/** Whether correct nodes may miss the predicted progress, because they cannot recover a collision. */
function mayBlockOn({ system, predicted }: FastObservation, living: readonly string[]): boolean {
  return predicted === 'progress' && !holds(system, 'leaderChange', living);
}

/** That no write is fast after the kill says something only if one was fast before it. */
async function observeMessages(observation: FastObservation): Promise<readonly ObservedRow[]> {
  const { system, predicted, observed, cluster, load, signal } = observation;
  const { gate, clock } = cluster;
  const leader = await observed.settledLeader(patience.progressMs);
  const see = async (): Promise<SeenWrite> => {
    const leading = observed.hasLeader ? await observed.steadyLeader(patience.progressMs) : null;
    const proposer = observed.proposers.find((node) => node !== leading);
    if (gate === undefined || proposer === undefined) return { kind: 'none' };
    return seeFastWrite({ system, proposer, leader: leading, gate, clock, load, signal }, observed.alive);
  };
  await observed.writes(patience.progressMs, firstWrites);
  const before = await see();
  if (before.kind !== 'fast')
    return [hidden('the messages showed no fast write although all nodes were up, and there are no "claims"')];
  const living = livingForFast(system, leader, predicted);
  const mayBlock = mayBlockOn(observation, living);
  if ((predicted === 'no progress' || mayBlock) && !holds(system, 'fast', before.voters)) {
    const measured = `${fastText(before.voters)}, which are no fast quorum`;
    return [{ killed: null, predicted: 'no progress', measured, agrees: false }];
  }
  await observed.keepOnly(living);
  const writes = await observed.writes(
    predicted === 'progress' ? patience.progressMs : patience.noProgressMs,
    firstWrites,
  );
  if (writes.isSeen !== true) return [mayBlock ? blockedRow : rowOf(observed, predicted, writes)];
  const after = await see();
  if (after.kind === 'none' && mayBlock) return [blockedRow];
  if (after.kind === 'unclear')
    return [hidden(`a write needed ${namesInWords(after.voters)}, and only "claims" show in which kind of round`)];
  const sentence = after.kind === 'fast' ? fastText(after.voters) : 'writes were fast only before the kill';
  return [rowOf(observed, predicted, { isSeen: after.kind === 'fast', sentence })];
}

function fastText(voters: readonly string[]): string {
  return `a write took one round trip to ${namesInWords(voters)}`;
}

/** Claims have no times. So the fast path was open if more values were chosen on it than operations began before the kill. */
async function observeClaims(observation: FastObservation): Promise<readonly ObservedRow[]> {
  const { system, predicted, profile, observed, cluster, load, signal } = observation;
  const leader = await observed.settledLeader(patience.progressMs);
  await observed.keepOnly(livingForFast(system, leader, predicted));
  const before = load.invoked;
  await observed.writes(
    predicted === 'progress' ? patience.progressMs : patience.noProgressMs * 2,
    2 * before + writesMin,
  );
  const { facts } = await profile.audit(await cluster.collect(signal), { ops: [], digests: null, alarms: [] });
  const { votes = 0, fastChoices: chosen = 0 } = (facts['claims'] as ClaimFacts | undefined) ?? {};
  if (votes === 0) {
    const sentence = 'no vote was logged; correct "claims" in the definition';
    return [rowOf(observed, predicted, { isSeen: null, sentence })];
  }
  const sentence = `${chosen} values chosen in fast rounds, ${chosen > before ? 'more' : 'no more'} than the ${before} operations before the kill`;
  const isUnclear = predicted === 'progress' && chosen > 0 && chosen <= before;
  if (isUnclear && mayBlockOn(observation, observed.alive)) return [blockedRow];
  return [rowOf(observed, predicted, { isSeen: isUnclear ? null : chosen > before, sentence })];
}
