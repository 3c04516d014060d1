import type { ClaimFacts } from '#definitions';
import type { SteadyLoad } from '#harness/doctor';
import type { Cluster, SystemProfile } from '#interfaces';
import type { QuorumSystem } from '#quorums';
import { livingForFast, type ObservedRow, patience, rowOf } from './observe-paths.ts';
import type { ObservedCluster } from './observed-cluster.ts';

export type FastObservation = Readonly<{
  system: QuorumSystem;
  predicted: ObservedRow['predicted'];
  profile: Pick<SystemProfile, 'audit'>;
  observed: ObservedCluster;
  cluster: Pick<Cluster, 'collect'>;
  load: Pick<SteadyLoad, 'invoked'>;
  signal: AbortSignal;
}>;

const writesMin = 30;

/**
 * Keeps a smallest fast quorum, or one node fewer. Only the claims of the nodes show in which kind of round a write was chosen, and they have
 * no times. So the fast path was open if more values were chosen on it than operations began before the kill.
 */
export async function observeFast(observation: FastObservation): Promise<readonly ObservedRow[]> {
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
    const sentence = 'only votes show fast rounds, and none was logged; add or correct "claims" in the definition';
    return [rowOf(observed, predicted, { isSeen: null, sentence })];
  }
  const sentence = `${chosen} values chosen in fast rounds, ${chosen > before ? 'more' : 'no more'} than the ${before} operations before the kill`;
  const isUnclear = predicted === 'progress' && chosen > 0 && chosen <= before;
  return [rowOf(observed, predicted, { isSeen: isUnclear ? null : chosen > before, sentence })];
}
