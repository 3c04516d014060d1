/** Histories with a known culprit, and a search on them whose runs are draws. */
import { type Rng, seededRng } from '#foundation';
import { type CommitSearch, newSearch, type Trial, type TrialResult, withResult } from '../commit-search.ts';
import { controlledStep } from '../controlled-step.ts';
import type { Commit } from '../next-step.ts';

/** `rate`: the chance that a run shows the bug. `spoils`: the chance that it fails in another way. `calmRate`: the `rate` without the steps (default: 0). */
export type ModelCommit = Commit & Readonly<{ rate: number; builds: boolean; spoils: number; calmRate?: number }>;

/** `isExact`: a seed ends in the same way on all commits with the bug, as it may in the simulator. */
export type ModelHistory = Readonly<{ commits: ReadonlyMap<string, ModelCommit>; bad: string; isExact?: boolean }>;

/** A line of commits `c0`, `c1` and so on, one for each letter: `.` passes, `B` has the bug, `R` brings it by a revert, `W` fails also without the steps, and `x` does not build. */
export function lineOf(letters: string, rate: number): ModelHistory {
  const commits = letters.split('').map((letter, at): [string, ModelCommit] => [
    `c${at}`,
    {
      parents: at === 0 ? [] : [`c${at - 1}`],
      subject: letter === 'R' ? 'Revert "Fix it"' : 'Change',
      isGood: false,
      rate: 'BRW'.includes(letter) ? rate : 0,
      calmRate: letter === 'W' ? rate : 0,
      builds: letter !== 'x',
      spoils: 0,
    },
  ]);
  return { commits: new Map(commits), bad: `c${letters.length - 1}` };
}

/** Up to 300 commits with merged branches. One in twenty does not build, and in every third history another bug spoils some runs. */
export function drawnHistory(rng: Rng, rate: number): ModelHistory & Readonly<{ culprit: string }> {
  const below = (limit: number): number => Math.floor(rng.fraction() * limit);
  const parents = new Map<string, readonly string[]>([['c0', []]]);
  const add = (...own: readonly string[]): string => {
    const name = `c${parents.size}`;
    parents.set(name, own);
    return name;
  };
  const main = ['c0'];
  for (const length = 20 + below(280); parents.size < length; ) {
    let side = below(8) === 0 ? main.at(-1 - below(Math.min(6, main.length))) : undefined;
    for (let left = 1 + below(6); side !== undefined && left > 0; left--) side = add(side);
    main.push(add(main.at(-1) ?? '', ...(side === undefined ? [] : [side])));
  }
  const bad = main.at(-1) ?? '';
  // Young bugs are the usual ones.
  const culprit = `c${parents.size - Math.floor((parents.size - 1) ** rng.fraction())}`;
  const spoils = below(3) === 0 ? 0.3 : 0;
  const commits = new Map<string, ModelCommit>();
  for (const [name, own] of parents) {
    const hasBug = name === culprit || own.some((parent) => commits.get(parent)?.rate !== 0);
    const builds = name === bad || below(20) > 0;
    commits.set(name, { parents: own, subject: 'Change', isGood: false, rate: hasBug ? rate : 0, builds, spoils });
  }
  return { commits, bad, culprit };
}

/** Searches to the end. `runs` includes the spoiled ones. */
export function searchModel(model: ModelHistory, seed: number): CommitSearch & Readonly<{ runs: number }> {
  const rng = seededRng(seed);
  const draws = new Map<number, number>();
  let runs = 0;
  const run = (trial: Trial): TrialResult => {
    const { rate = 0, calmRate = 0, builds = false, spoils = 0 } = model.commits.get(trial.commit) ?? {};
    if (!builds) return { passed: 0, hasFailed: false, spoiled: { why: 'no build', isBroken: true }, seeds: 0 };
    for (let passed = 0; passed < trial.runs; passed++) {
      runs++;
      const ended = { passed, hasFailed: false, spoiled: null, seeds: passed + 1 };
      if (rng.fraction() < spoils)
        return { ...ended, spoiled: { why: 'another bug', isBroken: false }, others: ['Other crash'] };
      const draw = (model.isExact === true ? draws.get(trial.seed + passed) : undefined) ?? rng.fraction();
      draws.set(trial.seed + passed, draw);
      if (draw < (trial.isCalm === true ? calmRate : rate)) return { ...ended, hasFailed: true };
    }
    return { passed: trial.runs, hasFailed: false, spoiled: null, seeds: trial.runs };
  };
  for (let search = newSearch(model.bad); ; ) {
    const step = controlledStep(model.commits, search, null);
    if ('end' in step) return { ...search, end: step.end, runs };
    search = withResult(search, step.trial, run(step.trial));
  }
}
