/**
 * A commit from before a feature may answer today's clients wrongly, which looks like the bug. It does so without the steps of the test too.
 * So before a search ends on a commit, that commit gets runs without steps. If it fails there and the bad commit does not, it is skipped. Pure.
 */
import { sum } from '#foundation';
import { neededRuns, type Rate } from '#harness/search';
import { type CommitSearch, type CommitTally, hasFailed, noRuns, rateOf, spoiledMax } from './commit-search.ts';
import { type History, nextStep, type Step } from './next-step.ts';

/** The chance with which the runs without steps miss a failure that is as frequent there as with them. */
const missedMax = 0.05;
const runsOfTrialMax = 16;
const untried: Rate = { failed: 0, runs: 0 };
const skipped: CommitTally = {
  ...noRuns,
  spoiled: spoiledMax,
  why: 'it fails even without the steps, which is another failure, such as a wrong answer to an operation that it lacks.',
};

/** `nextStep` for a test that has steps. */
export function controlledStep(history: History, search: CommitSearch, recorded: Rate | null): Step {
  const { bad, tallies, nextSeed } = search;
  const calmOf = (commit: string): Rate => tallies[commit]?.calm ?? untried;
  // Runs without steps tell nothing about a bug that needs none.
  if (calmOf(bad).failed > 0) return nextStep(history, search, recorded);
  const upTo = (commit: string, wanted: number): Step | undefined => {
    const runs = Math.min(runsOfTrialMax, wanted - calmOf(commit).runs);
    return runs > 0 ? { trial: { commit, seed: nextSeed, runs, isCalm: true } } : undefined;
  };
  const failing = Object.keys(tallies).filter((commit) => hasFailed(tallies[commit] ?? noRuns));
  const others = failing.filter((commit) => calmOf(commit).failed > 0);
  if (others.length > 0) {
    const rate = { failed: others.length, runs: sum(others.map((commit) => calmOf(commit).runs)) };
    // An early run on each failing commit keeps the search out of the commits before the feature.
    const [first] = [upTo(bad, neededRuns(rate)), ...failing.map((commit) => upTo(commit, 1))].filter(
      (step) => step !== undefined,
    );
    if (first !== undefined) return first;
  }
  const counting = { ...tallies, ...Object.fromEntries(others.map((commit) => [commit, skipped])) };
  const step = nextStep(history, { ...search, tallies: counting }, recorded);
  if ('trial' in step || step.end.commit === bad) return step;
  return upTo(step.end.commit, neededRuns(rateOf(tallies[step.end.commit] ?? noRuns), missedMax)) ?? step;
}
