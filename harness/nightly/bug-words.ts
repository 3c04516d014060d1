/** The words about a bug that all reports of a nightly run share. Pure. */
import { counted } from '#foundation';
import { searchSentence, shortCommit } from './commit-search/commit-search.ts';
import { type Bug, isOpen, isSeen, type Moment, type Tally } from './ledger/bug.ts';
import { progressOf } from './ledger/progress.ts';
import type { NightSummary } from './night.ts';

const testWords = {
  fails: 'Its regression test still fails.',
  passes: '',
  misses: 'Its regression test has passed, although this build has the bug.',
  unknown: 'Its regression test reached no verdict.',
} as const;

/** The open bugs, the most urgent first, and then those that this night has shown to be fixed. */
export function bugsToReport({ bugs = [], startedAt }: NightSummary): readonly Bug[] {
  const rank = (bug: Bug): number =>
    ['new', 'back', 'open', 'known', 'declared fixed', 'fixed'].indexOf(stateWord(bug));
  return bugs
    .filter((bug) => isOpen(bug) || bug.fixed?.at === startedAt)
    .toSorted((one, other) => rank(one) - rank(other));
}

export function stateWord({ state, isKnown, declared }: Bug): Bug['state'] | 'known' | 'declared fixed' {
  if (state === 'fixed') return state;
  return declared !== null ? 'declared fixed' : isKnown ? 'known' : state;
}

/** Its origin, its rate, and why it is open or fixed, as sentences. Only a search that has ended names the commit that brought it. */
export function bugFacts(bug: Bug): string {
  const { first, last, fixed, declared, search } = bug;
  if (fixed !== undefined)
    return `${fixed.by === 'test' ? 'Its regression test passes' : `${counted(fixed.passes, 'run')} in a row passed`} on ${momentText(fixed)}.`;
  const [ended, pending] =
    search === null
      ? []
      : search.state.end === null
        ? ['', searchSentence(search.state)]
        : [searchSentence(search.state)];
  const lastSeen = isSeen(bug) || last.at === first.at ? '' : `, last on ${momentText(last)}`;
  const sentences =
    declared === null
      ? [ended, `First seen ${momentText(first)}${lastSeen}.`, rateText(bug), ...whyOpen(bug), pending]
      : [`${shortCommit(declared)} says so, and ${progressText(bug)}.`, ended];
  return sentences.filter(Boolean).join(' ');
}

export function momentText({ at, commit }: Moment): string {
  return `${at.slice(0, 10)}${commit === null ? '' : ` (${commit})`}`;
}

/** The runs of a test from the nightly run of its first hit on. */
export function runsOfTally({ beforeThatNight, runs, passes }: Tally): number {
  return beforeThatNight + 1 + runs + passes;
}

function rateText({ tallies, trend, test }: Bug): string {
  const hits = tallies.reduce((sum, one) => sum + one.hits, 0);
  const runs = tallies.reduce((sum, one) => sum + runsOfTally(one), 0);
  const tonight = (trend.at(-1) ?? 0) - Number(test?.result === 'fails');
  return hits === 0 ? '' : `${hits} of ${counted(runs, 'run')}${tonight > 0 ? '' : ', none tonight'}.`;
}

function whyOpen(bug: Bug): readonly string[] {
  const ofTest = bug.test?.result ? [testWords[bug.test.result]] : [];
  if (isSeen(bug) || bug.isSameBuild === null) return ofTest;
  if (bug.isAffected) return [...ofTest, 'It has shown on this very build.'];
  const change = bug.isSameBuild ? 'The programs have not changed since it showed' : 'The build has changed';
  return [...ofTest, `${change}, and ${progressText(bug)}.`];
}

function progressText(bug: Bug): string {
  const { passes, needed } = progressOf(bug);
  return `${passes} of the needed ${needed} runs ${passes === 1 ? 'has' : 'have'} passed`;
}
