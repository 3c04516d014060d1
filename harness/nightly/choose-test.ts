import { commandWords, durationIn } from '#foundation';
import type { SuiteTest } from './suite.ts';

/** The overhead of a run: startup, final reads and judging. */
const overheadMs = 20_000;
const runDefaultMs = 60_000;
const huntMs = 10_000;
/** An interrupted hunt may need this long to end. */
const huntEndingMs = 60_000;
/** In a shorter turn, a hunt on real nodes may finish no run. */
const huntTurnMinMs = 120_000;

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

/**
 * The time after which a test is interrupted, so that the `waiting` commands, which have not run yet, still fit. Only a hunt can end early
 * and keep its result. Hunts without a `--time-limit` share what the others leave.
 */
export function turnMs(command: string, waiting: readonly string[], leftMs: number): number {
  if (!command.startsWith('hunt') || waiting.length === 0) return leftMs;
  const isOpenEnded = (one: string): boolean => one.startsWith('hunt') && limitOf(one) === null;
  const freeMs = waiting.reduce((rest, one) => rest - expectedMs(one), leftMs - huntEndingMs);
  const shares = isOpenEnded(command) ? 1 + waiting.filter(isOpenEnded).length : 1;
  return freeMs < huntTurnMinMs ? leftMs : Math.max(huntTurnMinMs, freeMs / shares);
}

/** The expected duration of a command that has not run yet. */
export function expectedMs(command: string): number {
  return (limitOf(command) ?? (command.startsWith('run') ? runDefaultMs : huntMs)) + overheadMs;
}

/** The `--time-limit` of a command in milliseconds; null: it has none. */
function limitOf(command: string): number | null {
  const words = commandWords(command).flatMap((word) => word.split(/(?<=^--time-limit)=/));
  const place = words.lastIndexOf('--time-limit');
  return place === -1 ? null : durationIn(words[place + 1] ?? '', 1000);
}
