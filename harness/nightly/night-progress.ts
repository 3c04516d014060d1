/** The words of a nightly run in the line of progress. Pure. */
import { commandWords, counted, oneLine } from '#foundation';
import type { Step } from './bug-work.ts';
import type { NightRecord } from './night.ts';
import type { Suite } from './suite.ts';

/** The name of a test leaves room for its faults. */
const nameColumns = 36;

/** Such as `test 2 of 5: hunt kv.yaml`. The number is the place of the test in the suite, so the name needs none of its options. */
export function stepText({ kind, command }: Step, suite: Pick<Suite, 'tests' | 'controls'>): string {
  const words = commandWords(command).flatMap((word) => word.split(/(?<=^--system)=/));
  const optionsAt = words.findIndex((word) => word.startsWith('-'));
  const isNamed = (at: number): boolean => optionsAt < 0 || at < optionsAt || words[at - 1] === '--system';
  // Only the last parts of a path tell it from others.
  const shown = words
    .filter((_, at) => isNamed(at))
    .map((word) =>
      word
        .split('/')
        .slice(kind === 'regression' ? -1 : -2)
        .join('/'),
    );
  const name = oneLine(shown.join(' '), nameColumns);
  if (kind === 'regression') return `open bug: ${name}`;
  const [label, all] = kind === 'control' ? ['canary', suite.controls] : ['test', suite.tests];
  return `${label} ${all.findIndex((one) => one.command === command) + 1} of ${all.length}: ${name}`;
}

/** The tests that are still to have their first turn after `step`. Empty: there are none. */
export function waitingTests(
  step: Step,
  { tests }: Pick<Suite, 'tests'>,
  tested: ReadonlySet<NightRecord['command']>,
): readonly string[] {
  const isRunning = (command: string): boolean => step.kind === 'test' && step.command === command;
  const { length } = tests.filter(({ command }) => !tested.has(command) && !isRunning(command));
  return length === 0 ? [] : [`${counted(length, 'test')} waiting`];
}
