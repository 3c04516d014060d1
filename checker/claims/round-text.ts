import type { ClaimedRun, RoundKind } from './claim-events.ts';

/**
 * Formats a round with the run's name for it, or else its number: `round 7 of n3, fast` or `fast round 12`. Put a comma or
 * a full stop after it.
 */
export function roundText({ roundText }: Pick<ClaimedRun, 'roundText'>, round: number, kind?: RoundKind): string {
  if (roundText !== undefined) return roundText(round, kind);
  if (round === 0) return 'no round';
  return kind === undefined ? `round ${round}` : `${kind} round ${round}`;
}
