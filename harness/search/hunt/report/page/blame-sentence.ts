import { counted } from '#foundation';
import { type HuntedSystem, standingOf } from '../hunt-report.ts';

/** Says whether the change is to blame. Null: the hunt had no baseline. Pure. */
export function blameSentence({ baseline, verdict, failures }: HuntedSystem): string | null {
  if (baseline === undefined) return null;
  // A killed hunt may have had another baseline, or none.
  const {
    new: fresh = [],
    undecided = [],
    baseline: old = [],
  } = Object.groupBy(failures, (one) => (one.killedHunt === undefined ? standingOf(one) : 'undecided'));
  const withoutFinding =
    verdict === 'valid'
      ? 'No run has shown a bug that the change brought.'
      : 'The hunt could not tell whether the change has brought a bug.';
  return [
    fresh.length > 0 && `The change is to blame for ${counted(fresh.length, 'finding')}.`,
    undecided.length > 0 &&
      `The hunt could not tell whether the change is to blame for ${counted(undecided.length, 'finding')}.`,
    fresh.length + undecided.length === 0 && withoutFinding,
    old.length > 0 &&
      `The change is not to blame for ${counted(old.length, 'pre-existing finding')}, which the baseline has too.`,
  ]
    .filter((sentence) => sentence !== false)
    .join(' ');
}
