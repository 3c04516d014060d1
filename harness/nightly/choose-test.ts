import { commandWords, durationIn } from '#foundation';
import type { SuiteTest } from './suite.ts';

/** The overhead of a run: startup, final reads and judging. */
const overheadMs = 20_000;
const runDefaultMs = 60_000;
const huntMs = 10_000;

/** The time that all executions of a command have taken. */
export type CommandTimes = Readonly<{ spentMs: number; longestMs: number }>;

/**
 * Chooses the next test of a night. Among the tests that fit in the remaining time, it picks the one with the least time
 * used relative to its weight. Ties go to the longest test, because it will soon stop fitting. Null if none fits.
 */
export function chooseTest(
  tests: readonly SuiteTest[],
  times: ReadonlyMap<string, CommandTimes>,
  leftMs: number,
): SuiteTest | null {
  const [next] = tests
    .map((test) => {
      const { spentMs = 0, longestMs = expectedMs(test.command) } = times.get(test.command) ?? {};
      return { test, spent: spentMs / test.weight, expected: longestMs };
    })
    .filter(({ expected }) => expected <= leftMs)
    .toSorted((one, other) => one.spent - other.spent || other.expected - one.expected);
  return next?.test ?? null;
}

/** The expected duration of a command that has not run yet. */
export function expectedMs(command: string): number {
  const words = commandWords(command).flatMap((word) => word.split(/(?<=^--time-limit)=/));
  const place = words.lastIndexOf('--time-limit');
  const limitMs = place === -1 ? null : durationIn(words[place + 1] ?? '', 1000);
  return (limitMs ?? (command.startsWith('run') ? runDefaultMs : huntMs)) + overheadMs;
}
