import { counted } from '#foundation';
import type { NeededPhases } from '#quorums/report';
import type { AvailabilityRow } from './measure-results.ts';

/** Which quorums an operation needs, and how that was seen. `needs` null: it is not known. */
export type FoundPhases = Readonly<{ needs: NeededPhases | null; sentence: string }>;

type Seen = Pick<AvailabilityRow, 'withoutPhase1' | 'prepared'>;

const ballotsMin = 5;

/** Concludes from the writes without a phase-1 quorum, and from the promises in the claims, which quorums an operation needs. Pure. */
export function neededPhases(rows: readonly Seen[]): FoundPhases {
  const { writes, hasStopped } = rows.find((row) => row.withoutPhase1 !== undefined)?.withoutPhase1 ?? {};
  const claims = claimedPhases(rows);
  const found = (needs: NeededPhases, ...seen: readonly string[]): FoundPhases => ({
    needs,
    sentence: `${conclusions[needs]}: ${[...seen, ...(claims === null ? [] : [claims.text])].join(', and ')}.`,
  });
  const unknown = (why: string): FoundPhases => ({
    needs: null,
    sentence: `It is not known which quorums an operation needs: ${why}.`,
  });
  if (writes === undefined) {
    if (claims === null)
      return unknown(`the nodes could not be left with only a classic quorum, and ${whyNoPhases(rows)}`);
    return found(claims.isForEach ? 'both' : 'phase2');
  }
  if (writes === 0) {
    const seen = 'no write succeeded without a phase-1 quorum';
    return claims?.isForEach === false ? unknown(`${seen}, but ${claims.text}`) : found('both', seen);
  }
  if (hasStopped === true) return found('window', `without a phase-1 quorum, writes stopped after ${writes}`);
  const seen = `${counted(writes, 'write')} succeeded without a phase-1 quorum`;
  return found(claims?.isForEach === true ? 'window' : 'phase2', seen);
}

function whyNoPhases(rows: readonly Seen[]): string {
  const ballots = rows.flatMap(({ prepared }) => prepared?.ballots ?? []);
  if (ballots.length === 0) return 'no claims show their promises';
  const most = Math.max(...ballots);
  return most < ballotsMin
    ? `their claims show only ${counted(most, 'proposal')} in classic rounds`
    : `no promise in their claims covers one of their ${most} proposals`;
}

const conclusions: Readonly<Record<NeededPhases, string>> = {
  phase2: 'An operation needs only phase 2',
  both: 'Each operation needs both phases',
  window: 'Operations need both phases once the prepared instances are used up',
};

/** Whether the claims show a phase 1 for each instance. Null: they show too few votes, or no promises. */
export function claimedPhases(rows: readonly Seen[]): Readonly<{ isForEach: boolean; text: string }> | null {
  const { ballots = 0, preparations = 0 } =
    rows.find((row) => (row.prepared?.ballots ?? 0) >= ballotsMin)?.prepared ?? {};
  if (preparations === 0) return null;
  const times = preparations === 1 ? 'once' : `${preparations} times`;
  return { isForEach: 2 * preparations >= ballots, text: `the claims show phase 1 ${times} for ${ballots} proposals` };
}
