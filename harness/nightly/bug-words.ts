/** The words about a bug that all reports of a nightly run share. Pure. */
import { counted } from '#foundation';
import { type Bug, isOpen, isSeen, type Moment } from './ledger/bug.ts';
import type { NightSummary } from './night.ts';

const testWords = {
  fails: 'Its test file still fails.',
  passes: 'Its test file passes.',
  unknown: 'Its test file reached no verdict.',
} as const;

/** The open bugs, the most urgent first, and then those that this night has shown to be fixed. */
export function bugsToReport({ bugs = [], startedAt }: NightSummary): readonly Bug[] {
  const rank = (bug: Bug): number => ['new', 'back', 'open', 'known', 'fixed'].indexOf(stateWord(bug));
  return bugs
    .filter((bug) => isOpen(bug) || bug.fixed?.at === startedAt)
    .toSorted((one, other) => rank(one) - rank(other));
}

export function stateWord({ state, isKnown }: Bug): Bug['state'] | 'known' {
  return isKnown && state !== 'fixed' ? 'known' : state;
}

/** Its age, its rate, and why it is open or fixed, as sentences. */
export function bugFacts(bug: Bug): string {
  const { first, last, fixed, tallies } = bug;
  const passes = tallies.reduce((sum, one) => sum + one.passes, 0);
  if (fixed !== undefined)
    return `${fixed.by === 'test' ? 'Its test file passes' : `${counted(passes, 'run')} in a row passed`} on ${momentText(fixed)}.`;
  const age = `Since ${momentText(first)}${isSeen(bug) || last.at === first.at ? '' : `, last on ${momentText(last)}`}.`;
  return [age, rateText(bug), whyOpen(bug, passes)].filter((text) => text !== '').join(' ');
}

export function momentText({ at, commit }: Moment): string {
  return `${at.slice(0, 10)}${commit === null ? '' : ` (${commit})`}`;
}

function rateText({ tallies, trend, test }: Bug): string {
  const hits = tallies.reduce((sum, one) => sum + one.hits, 0);
  const runs = tallies.reduce((sum, one) => sum + one.beforeThatNight + 1 + one.runs + one.passes, 0);
  const tonight = (trend.at(-1) ?? 0) - Number(test?.result === 'fails');
  return hits === 0 ? '' : `${hits} of ${counted(runs, 'run')}${tonight > 0 ? '' : ', none tonight'}.`;
}

function whyOpen(bug: Bug, passes: number): string {
  const ofTest = bug.test?.result ? [testWords[bug.test.result]] : [];
  if (isSeen(bug) || bug.isSameBuild === null) return ofTest.join('');
  const why = bug.isSameBuild
    ? 'The build has not changed since it showed.'
    : `The build has changed, but ${counted(passes, 'passed run')} cannot rule out luck.`;
  return [...ofTest, why].join(' ');
}
