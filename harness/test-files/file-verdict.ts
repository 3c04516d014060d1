/** Decides from the runs of a test file whether it has passed. Pure. */
import { counted } from '#foundation';
import type { Rate } from '../search/triage/failure-rates.ts';
import type { FileRun } from './file-run.ts';
import type { OpenTestFile } from './open-test-file.ts';

type SeenRun = Pick<FileRun, 'attempt' | 'misses' | 'blind'>;

/** `step`: the number of the step that took no effect; null: it is about no step. */
export type Doubt = Readonly<{ sentence: string; step: number | null }>;

const missedChanceMax = 0.01;
const runs = { least: 3, withoutRate: 10 } as const;

/** The runs after which the bug would have shown in 99 of 100 tests. A rate from few runs may be luck, so Laplace's rule corrects it. */
export function neededRuns(rate: Rate | null): number {
  if (rate === null) return runs.withoutRate;
  let count = 0;
  for (let missed = 1; missed > missedChanceMax; count++)
    missed *= (rate.runs - rate.failed + 1 + count) / (rate.runs + 2 + count);
  return Math.max(runs.least, count);
}

/** Why runs without a violation are no pass yet; null: they are one. */
export function doubtAbout(
  { steps, failed }: Pick<OpenTestFile, 'steps' | 'failed'>,
  all: readonly SeenRun[],
  needed: number,
): Doubt | null {
  const passed = all.filter(({ attempt }) => attempt.verdict === 'valid');
  const undecided = all.find(({ attempt }) => attempt.verdict !== 'valid');
  // With the bug, all steps took effect at least as often as the test failed.
  const wholeMin = Math.ceil(needed * (failed === null ? 1 / 2 : failed.failed / failed.runs));
  const isWhole = passed.filter(({ misses }) => misses.every((miss) => miss === null)).length >= wholeMin;
  const [worst] = steps
    .map(({ fault }, index) => ({ fault, step: index + 1, misses: all.flatMap(({ misses }) => misses[index] ?? []) }))
    .toSorted((one, other) => other.misses.length - one.misses.length);
  const ofRuns =
    undecided &&
    `${all.length - passed.length} of ${counted(all.length, 'run')} ended unknown: ${undecided.attempt.sentence.replace(/\.$/, '')}`;
  if (!isWhole && worst?.misses[0] !== undefined) {
    const { fault, step, misses } = worst;
    const ofStep = `step ${step} (${fault}) took no effect in ${misses.length} of ${counted(all.length, 'run')}: ${worst.misses[0].why}`;
    return { sentence: ofRuns === undefined ? ofStep : `${ofStep}. ${ofRuns}`, step };
  }
  // A run that ends unknown may hide the bug, as when a node hangs where it used to crash.
  if (passed.length < needed || 4 * passed.length < 3 * all.length)
    return { sentence: ofRuns ?? `it was stopped after ${passed.length} of ${counted(needed, 'run')}`, step: null };
  const [, unseen] =
    [...(passed[0]?.blind ?? [])].find(([check]) => passed.every(({ blind }) => blind.has(check))) ?? [];
  return unseen === undefined ? null : { sentence: unseen, step: null };
}
