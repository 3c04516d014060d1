import { expect } from 'vitest';
import { manual } from '../../../cli/testing/documented-definitions.ts';
import { documentedSteps, type Script, type Step } from '../../../cli/testing/documented-steps.ts';

export function stepsOf(page: string): readonly Step[] {
  return documentedSteps(page, manual.get(page) ?? '');
}

/** The steps of a page until the first one with this command of Ballotproof. Their samples count, also if the page says `not run`. */
export function upTo(page: string, words: string): readonly Step[] {
  const steps = stepsOf(page).map((step) => (step.kind === 'file' ? step : { ...step, isNotRun: false }));
  const last = steps.findIndex(
    (step) => step.kind === 'script' && step.commands.some(({ command }) => command.includes(`ballotproof ${words}`)),
  );
  expect(last, `${page} has the command "${words}"`).not.toBe(-1);
  return steps.slice(0, last + 1);
}

/** Commands that a page takes for granted. */
export function typed(...lines: readonly string[]): Script {
  const commands = lines.map((command) => ({ command, status: 0 }));
  const plain = { output: null, isNotRun: false, isVarying: false, numbers: 'alike', definition: null } as const;
  return { kind: 'script', place: 'the test', commands, ...plain };
}
