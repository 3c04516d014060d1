import { durationIn } from '#foundation';
import { commandWords } from '../subcommand/command-words.ts';
import type { NightRecord } from './night.ts';
import type { SuiteTest } from './suite.ts';

/** The overhead of a run: startup, final reads and judging. */
const overheadMs = 20_000;
const runDefaultMs = 60_000;
const huntMs = 10_000;

/**
 * Chooses the next test of a night. Among the tests that fit in the remaining time, it picks the one with the least time
 * used relative to its weight. Ties go to the longest test, because it will soon stop fitting. Null if none fits.
 */
export function chooseTest(
  tests: readonly SuiteTest[],
  records: readonly NightRecord[],
  leftMs: number,
): SuiteTest | null {
  const byCommand = Map.groupBy(records, ({ command }) => command);
  const [next] = tests
    .map((test) => {
      const own = byCommand.get(test.command) ?? [];
      const spent = own.reduce((sum, { tookMs }) => sum + tookMs, 0) / test.weight;
      return { test, spent, expected: expectedMs(test.command, own) };
    })
    .filter(({ expected }) => expected <= leftMs)
    .toSorted((one, other) => one.spent - other.spent || other.expected - one.expected);
  return next?.test ?? null;
}

/** The expected duration of a command, from its earlier runs or else from its options. */
export function expectedMs(command: string, records: readonly NightRecord[]): number {
  const before = records.filter((record) => record.command === command);
  if (before.length > 0) return before.reduce((longest, { tookMs }) => Math.max(longest, tookMs), 0);
  const words = commandWords(command).flatMap((word) => word.split(/(?<=^--time-limit)=/));
  const place = words.lastIndexOf('--time-limit');
  const limitMs = place === -1 ? null : durationIn(words[place + 1] ?? '', 1000);
  return (limitMs ?? (command.startsWith('run') ? runDefaultMs : huntMs)) + overheadMs;
}
