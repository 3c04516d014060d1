import { type ContestedPicks, contestedText, noContestedPicks, pickKinds } from '#definitions';
import { contestedKinds } from '#nemesis';
import { nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import type { TrialOutcome } from './trial-outcome.ts';

export type PickKind = 'ofRounds' | 'olderInMajority' | 'splitVotes';

/** The kinds of contested picks that the faults can stage with these quorums. */
export function wantedPicks(candidate: QuorumSystem): readonly PickKind[] {
  const possible = contestedKinds(nodeNames(candidate), quorumFamily(candidate));
  return (['ofRounds', 'olderInMajority', 'splitVotes'] as const).filter((kind) => possible[kind]);
}

/** The contested picks of all these runs. */
export function picksOf(runs: readonly TrialOutcome[]): ContestedPicks {
  const sum = { ...noContestedPicks };
  for (const { picks = noContestedPicks } of runs) for (const kind of pickKinds) sum[kind] += picks[kind];
  return sum;
}

const situations: Readonly<Record<PickKind, string>> = {
  ofRounds: 'votes of different rounds',
  olderInMajority: 'votes of different rounds with the older value in the majority',
  splitVotes: 'the split votes of a fast round',
};

/** Why the picks of `runs` are too few for a certificate, with the remedy; null: they are enough. */
export function missingPicks(wanted: readonly PickKind[], runs: readonly TrialOutcome[]): string | null {
  const seen = picksOf(runs);
  if (wanted.length === 0 && seen.ofRounds + seen.splitVotes === 0)
    return 'with these quorums no contested pick can be staged, so the rule for picking a value was not tested; let a person decide';
  const kind = wanted.find((one) => seen[one] === 0);
  if (kind === undefined) return null;
  return `the votes show no contested pick between ${situations[kind]}, so the rule for picking a value was not tested; ${remedyFor(runs)}`;
}

function remedyFor(runs: readonly TrialOutcome[]): string {
  const unfit = runs.find(({ claims }) => claims?.misfit !== undefined);
  if (unfit !== undefined)
    return `in ${unfit.directory ?? 'a run'}, ${unfit.claims?.misfit}. Let all claims count rounds in the same way`;
  const hasElections = runs.some(({ claims }) => typeof claims?.votersMin.phase1 === 'number');
  return `${hasElections ? '' : 'let the nodes log their elections, or '}give a longer --time-limit`;
}

/**
 * The orders of votes in picks of these kinds that the claims could show, but do not. They are sought, but not required, because some
 * elections always prefer the same node.
 */
export function missingOrders(kinds: readonly PickKind[], seen: ContestedPicks): readonly string[] {
  const { olderFirst, chosenFirst, dissentFirst } = seen;
  if (olderFirst + chosenFirst + dissentFirst === 0) return [];
  return [
    ...(kinds.includes('ofRounds') && olderFirst === 0 ? ['an older vote'] : []),
    ...(kinds.includes('ofRounds') && chosenFirst === 0 ? ['the chosen vote'] : []),
    ...(kinds.includes('splitVotes') && dissentFirst === 0 ? ['a losing vote of a fast round'] : []),
  ];
}

/** What a certificate says about contested picks. `picks` null: the definition has no claims. */
export function picksSentence(picks: ContestedPicks | null): string {
  return picks === null
    ? 'No contested pick could be seen, because the definition has no "claims". So a wrong pick shows only if a client notices it.'
    : `The votes show ${contestedText(picks)}.`;
}
