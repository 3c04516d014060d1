import type { NamedVerdict } from '#interfaces';
import { electedApart, type NamedQuorums, type PlayedScene, rivalQuorums } from '#nemesis';

/**
 * `seen`: the nodes have reported two leaders of one term. `staged`: the data went wrong after two quorums had each elected a leader.
 * `possible`: only the quorums point to it.
 */
export type SharedTerm = Readonly<{ certainty: 'seen' | 'staged' | 'possible'; cause: string; reason: string }>;

/** A run with wrong data or two leaders. `hadRivals`: a scene or a fault of it has let two quorums elect a leader each (default: false). */
export type LedRun = Readonly<{
  verdicts: readonly NamedVerdict[];
  scene: PlayedScene | null;
  quorums: NamedQuorums;
  hadRivals?: boolean;
}>;

const cause = 'two nodes can lead the same term';
const and = new Intl.ListFormat('en-GB');

/** What points to two leaders of one term as the cause of a failure. Null: nothing does. Pure. */
export function sharedTerm({ verdicts, scene, quorums, hadRivals = false }: LedRun): SharedTerm | null {
  const ofTerms = verdicts.find(({ checker }) => checker === 'one leader a term')?.verdict.kind;
  if (ofTerms === 'invalid')
    return { certainty: 'seen', cause, reason: 'Two nodes have reported that they lead the same term.' };
  const elected = scene && electedApart(scene);
  const sides = elected ?? rivalQuorums(quorums);
  // A scene asks each winner for its term, so two of one term would have been seen.
  if (sides === null || (elected !== null && ofTerms === 'valid')) return null;
  const apart = `phase-1 quorums ${and.format(sides.map((side) => `(${side.toSorted().join(', ')})`))} share no node`;
  if (elected !== null)
    return {
      certainty: 'staged',
      cause,
      reason: `The ${apart}, and each elected a leader in the message schedule that failed.`,
    };
  return hadRivals && ofTerms !== 'valid'
    ? {
        certainty: 'possible',
        cause: `probably ${cause}`,
        reason: `The ${apart}, and the run let two such quorums elect.`,
      }
    : { certainty: 'possible', cause: `${cause}, unless each term has one owner`, reason: `The ${apart}.` };
}
