/**
 * Chooses the next runs of a search, or its end, from the history and the runs so far. Pure.
 *
 * A failure is certain and a pass is weak. So the suspect is the oldest commit that has failed, and the search goes down the first
 * parents below it. At a merge whose first parent passes, it goes down the merged branch. Probabilities only choose the runs: an answer
 * needs failures on the suspect, and `neededRuns` passes on each of its parents.
 */
import { counted, invariant, sum } from '#foundation';
import { neededRuns, type Rate } from '#harness/search';
import { bestProbe } from './best-probe.ts';
import {
  type CommitSearch,
  type CommitTally,
  hasFailed,
  noRuns,
  rateOf,
  runsOfSearch,
  type SearchEnd,
  shortCommit,
  spoiledMax,
  type TestedCommit,
  type Trial,
} from './commit-search.ts';
import { possibleRenaming } from './possible-renaming.ts';

/** `isGood`: it is the commit that is said to lack the bug, or an ancestor of it. */
export type Commit = Readonly<{ parents: readonly string[]; subject: string; isGood: boolean }>;
/** All ancestors of the bad commit, by their hashes. */
export type History = ReadonlyMap<string, Commit>;

export type Step = Readonly<{ trial: Trial } | { end: SearchEnd }>;

/** A search asks several commits whether they pass, and a wrong blame costs more than a missed regression. */
const missedMax = 0.0002;
/** A commit between two failures gets more runs if its passes had at most this chance. */
const doubtfulChance = 0.1;
/** One failure may be a stray one, and a rate from fewer than three is mostly luck. */
const failuresMin = { ofSuspect: 2, inAll: 3 } as const;
/** The rate that a test without one is given time for. */
const rareRate: Rate = { failed: 1, runs: 10 };
/** After this many commits without a verdict, the history below them is taken as untestable. */
const untestableMax = 12;
const runsMax = { ofTrial: 16, ofSearch: 3000 } as const;
const rollback = /\b(?:revert|roll(?:s|ed)? ?back)/i;

/** `recorded`: the rate in the test file. It only says when to give up on the bad commit. */
export function nextStep(history: History, search: CommitSearch, recorded: Rate | null): Step {
  const view = new View(history, search);
  const { bad } = search;
  if (search.failingSeed === null || !hasFailed(view.tally(bad))) {
    const { passed, why = null } = view.tally(bad);
    const left = (recorded === null ? neededRuns(rareRate) : neededRuns(recorded, missedMax)) - passed;
    if (left > 0 && !view.isSkipped(bad)) return view.trial(bad, left);
    return { end: { kind: 'absent', ...view.tested(bad), why } };
  }
  const path = pathToSuspect(view, passesToClear(view.ofFailing));
  const suspect = path.at(-1) ?? bad;
  const own = view.pooled([suspect]);
  const all = view.pooled(path);
  // Later commits may have made the bug more frequent.
  const rate = own.failed > 0 && own.failed * all.runs * 2 < all.failed * own.runs ? own : all;
  const needed = passesToClear(rate);
  const range = (good: string | null, why: string): Step => ({
    end: { kind: 'range', ...view.tested(suspect), good: good === null ? null : view.tested(good), why },
  });
  if (runsOfSearch(search) >= runsMax.ofSearch) return range(null, 'The test fails too rarely to tell more.');

  const gap = possibleGap(view, path, neededRuns(rate, doubtfulChance));
  if (gap !== undefined) return view.trial(gap, needed - view.passes(gap));
  const lines = view.linesBelow(suspect, needed);
  if (lines.length === 0) return { end: { kind: 'older', ...view.tested(suspect) } };
  const wantsFailure =
    !view.isSkipped(suspect) &&
    (rateOf(view.tally(suspect)).failed < failuresMin.ofSuspect || all.failed < failuresMin.inAll);
  const runsPerFailure = Math.ceil((rate.runs + 2) / (rate.failed + 1));
  const onSuspect = (): Step => view.trial(suspect, 2 * runsPerFailure);
  for (const whole of lines) {
    const line = testablePart(view, whole);
    const open = line.filter((commit) => !view.isSkipped(commit));
    const [nearest] = open;
    if (nearest === undefined || view.passes(nearest) >= needed) continue;
    const probe = bestProbe({
      above: path.map((commit) => view.tally(commit)),
      rate,
      line: line.map((commit) => ({
        tally: view.tally(commit),
        isGood: view.commit(commit).isGood,
        isOpen: !view.isSkipped(commit) && view.passes(commit) < needed,
      })),
    });
    if (probe !== null) return view.trial(line[probe] ?? nearest, runsPerFailure / 2);
    // A surer rate may save more passes than it costs.
    const surerRuns = Math.round((rate.runs + 1) / (rate.failed + 1));
    const surer = passesToClear({ failed: rate.failed + 1, runs: rate.runs + surerRuns });
    const isWorthIt = !view.isSkipped(suspect) && needed - surer > surerRuns;
    if (view.passes(nearest) >= runsPerFailure && (wantsFailure || isWorthIt)) return onSuspect();
    const passes = view.passes(nearest);
    return view.trial(nearest, (passes < runsPerFailure ? runsPerFailure : needed) - passes);
  }
  if (wantsFailure) return onSuspect();

  const { parents } = view.commit(suspect);
  const blocked = lines.find(([parent = '']) => view.passes(parent) < needed);
  if (blocked !== undefined) {
    const [parent = ''] = blocked;
    const good = blocked.find((commit) => view.passes(commit) >= needed) ?? null;
    const which = `${shortCommit(parent)}${good === null || blocked.length === 2 ? '' : ` and ${counted(blocked.length - 2, 'commit')} before it`}`;
    return range(good, `The test had no verdict on ${which}: ${view.tally(parent).why ?? ''}`);
  }
  if (rateOf(view.tally(suspect)).failed < failuresMin.ofSuspect)
    return range(null, 'It did not fail there again, because the other runs had no verdict.');
  for (const parent of parents) {
    const other = possibleRenaming(search, parent, rate);
    if (other === undefined) continue;
    const left = neededRuns(other) - view.tested(suspect).runs;
    if (left > 0 && !view.isSkipped(suspect)) return view.trial(suspect, left);
    return range(
      null,
      `On ${shortCommit(parent)}, it fails ${other.failed} of ${counted(other.runs, 'run')} in another way. If that is the same bug, add "${other.kind}" to "failure" of the regression test.`,
    );
  }
  return { end: { kind: 'commit', ...view.tested(suspect), parents: parents.map((parent) => view.tested(parent)) } };
}

/** The runs on the suspect have stopped at a failure, which makes the rate look higher. So that failure does not count. */
function passesToClear({ failed, runs }: Rate): number {
  return neededRuns({ failed: Math.max(0, failed - 1), runs: Math.max(0, runs - 1) }, missedMax);
}

/** The commits from the bad one to the oldest failure that no passing commit separates from it. They are taken to have the bug. */
function pathToSuspect(view: View, needed: number): readonly string[] {
  let path = [view.search.bad];
  for (;;) {
    const [further] = view
      .linesBelow(path.at(-1) ?? '', needed)
      .map((line) => line.slice(0, line.findLastIndex((commit) => hasFailed(view.tally(commit))) + 1))
      .filter(({ length }) => length > 0);
    if (further === undefined) return path;
    path = path.concat(further);
  }
}

/** A commit of the path on which the bug may have been gone: it has passed suspiciously often, or a rollback follows it. */
function possibleGap(view: View, path: readonly string[], doubtfulPasses: number): string | undefined {
  let followsRollback = false;
  for (const commit of path) {
    const isOpen = !hasFailed(view.tally(commit)) && !view.isSkipped(commit);
    if (isOpen && (followsRollback || view.passes(commit) >= doubtfulPasses)) return commit;
    followsRollback = rollback.test(view.commit(commit).subject) || (followsRollback && view.isSkipped(commit));
  }
  return undefined;
}

/** If many commits of a line gave no verdict, it ends with the first of them. */
function testablePart(view: View, line: readonly string[]): readonly string[] {
  const untestable = line.filter((commit) => view.tally(commit).spoiled > 0 && view.passes(commit) === 0);
  const isOver = untestable.length >= untestableMax;
  return isOver ? line.slice(0, line.indexOf(untestable[0] ?? '') + 1) : line;
}

/** The history together with its runs. */
class View {
  readonly #history: History;
  readonly search: CommitSearch;
  /** The rate on the commits that have failed. */
  readonly ofFailing: Rate;

  constructor(history: History, search: CommitSearch) {
    this.#history = history;
    this.search = search;
    this.ofFailing = this.pooled(Object.keys(search.tallies).filter((commit) => hasFailed(this.tally(commit))));
  }

  commit(hash: string): Commit {
    const commit = this.#history.get(hash);
    invariant(commit !== undefined, 'the history has all ancestors', { hash });
    return commit;
  }

  tally(commit: string): CommitTally {
    return this.search.tallies[commit] ?? noRuns;
  }

  /** 0 for a commit that has ever failed. */
  passes(commit: string): number {
    return hasFailed(this.tally(commit)) ? 0 : rateOf(this.tally(commit)).runs;
  }

  isSkipped(commit: string): boolean {
    return this.tally(commit).spoiled >= spoiledMax * (1 + rateOf(this.tally(commit)).runs);
  }

  tested(commit: string): TestedCommit {
    return { commit, subject: this.commit(commit).subject, ...rateOf(this.tally(commit)) };
  }

  /** The rate with new seeds. */
  pooled(commits: readonly string[]): Rate {
    const tallies = commits.map((commit) => this.tally(commit));
    return {
      failed: sum(tallies.map(({ failed }) => failed)),
      runs: sum(tallies.map(({ failed, passed }) => failed + passed)),
    };
  }

  /** For each parent, its first parents down to one with `needed` passes. The line of a merged branch ends where that began. */
  linesBelow(commit: string, needed: number): readonly (readonly string[])[] {
    const seen = new Set<string>();
    return this.commit(commit).parents.map((parent) => {
      const line: string[] = [];
      let at: string | undefined = parent;
      for (; at !== undefined && (at === parent || !seen.has(at)); at = this.commit(at).parents[0]) line.push(at);
      for (const one of line) seen.add(one);
      const passing = line.findIndex((one) => this.passes(one) >= needed);
      return passing < 0 ? line : line.slice(0, passing + 1);
    });
  }

  /** The first run of a commit is made alone, because only the answer of a whole `retest` says that the test works there. */
  trial(commit: string, wanted: number): Step {
    const { failingSeed, nextSeed } = this.search;
    const tally = this.tally(commit);
    // A repeated seed says nothing about the rate, so it pays only for a bug that mostly stays hidden.
    const isRare = this.ofFailing.failed * 2 <= this.ofFailing.runs;
    if (isRare && failingSeed !== null && tally.repeated === undefined && tally.failed === 0)
      return { trial: { commit, seed: failingSeed, runs: 1 } };
    const runs = rateOf(tally).runs === 0 ? 1 : Math.min(runsMax.ofTrial, Math.max(1, Math.round(wanted)));
    return { trial: { commit, seed: nextSeed, runs } };
  }
}
