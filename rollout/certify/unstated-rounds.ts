import { examineQuorums, type QuorumModel, type QuorumSystem, safetySideBySide } from '#quorums';

const elected = { rounds: 'elected' } as const;

/** Whether some step is safe only if each round has one owner. Pure. */
export function needsOwners(settings: readonly QuorumSystem[]): boolean {
  return settings.some((after, place) => safetySideBySide(settings[place - 1] ?? after, after, elected) !== 'safe');
}

/**
 * Why a rolling change of nodes with a leader stays open, with the remedy; null: it does not. The test of the change can miss two leaders of
 * one term. Only where the new quorums allow them too, message schedules show who owns a round. Pure.
 */
export function whyRoundsMatter(settings: readonly QuorumSystem[], { rounds }: QuorumModel): string | null {
  const candidate = settings.at(-1);
  if (rounds !== undefined || candidate === undefined || !needsOwners(settings)) return null;
  return examineQuorums(candidate, elected).safety === 'safe'
    ? 'an old and a new quorum could each elect a leader of the same term, and the tests can miss that; state "rounds: elected" or "rounds: owned" in "quorumModel"'
    : null;
}
