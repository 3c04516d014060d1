import { expect, onTestFinished, test, vi } from 'vitest';
import type { Case, CaseKind } from './cases.ts';
import { plannedSeconds, runCases } from './schedule.ts';

const caseOf = (kind: CaseKind, seconds: number): Case => ({ name: `${kind} ${seconds}`, kind, seconds, subject: '' });
const chosen = [
  caseOf('alone', 10),
  caseOf('alone', 90),
  caseOf('computing', 10),
  caseOf('computing', 20),
  caseOf('computing', 40),
  caseOf('waiting', 30),
];

/** Returns the second at which each case starts, and that of the end. */
async function starts(interruptedIn?: string): Promise<readonly string[]> {
  vi.useFakeTimers({ now: 0 });
  onTestFinished(() => void vi.useRealTimers());
  const started: string[] = [];
  const interrupt = new AbortController();
  const run = async ({ name, seconds }: Case): Promise<void> => {
    started.push(`${Date.now() / 1000}: ${name}`);
    if (name === interruptedIn) interrupt.abort();
    await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
  };
  await Promise.all([runCases(chosen, run, interrupt.signal), vi.runAllTimersAsync()]);
  return [...started, `${Date.now() / 1000}: end`];
}

test('two cases run at a time, the longest first, and then those that need the machine alone', async () => {
  expect(await starts()).toEqual([
    '0: computing 40',
    '0: waiting 30',
    '30: computing 20',
    '40: computing 10',
    '50: alone 90',
    '140: alone 10',
    '150: end',
  ]);
  expect(plannedSeconds(chosen)).toBe(150);
});

test('no case starts after an interrupt', async () => {
  expect(await starts('waiting 30')).toEqual(['0: computing 40', '0: waiting 30', '40: end']);
});

test('a single case is planned with all its seconds', () => {
  expect(plannedSeconds([caseOf('waiting', 30)])).toBe(30);
});
