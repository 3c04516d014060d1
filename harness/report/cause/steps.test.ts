import { expect, test } from 'vitest';
import type { WindowFacts } from '#harness/judge';
import { stepsOf } from './steps.ts';

function kill(number: number): WindowFacts {
  const none = { reads: 0, writes: 0 };
  return {
    number,
    kind: 'kill',
    names: ['kill'],
    text: 'kill n1',
    targets: 'n1',
    outcome: 'effective',
    evidence: '',
    injectedMs: number * 1000,
    startMs: number * 1000,
    endMs: number * 1000 + 500,
    prediction: 'may',
    during: none,
    afterHeal: none,
    counts: { ok: 0, fail: 0, info: 0 },
  };
}

test('of a hundred faults it shows the needed ones, and those before the violation', () => {
  const windows = Array.from({ length: 100 }, (_, at) => kill(at + 1));
  const unexpectedExits = [{ node: 'n2', status: 'status 2', logTail: '', atNs: 50.7e9 }];
  const facts = { windows, addedFaults: [], verdicts: [], alarms: [], unexpectedExits };
  const { lines, omitted } = stepsOf({ facts, ops: [], leaders: [], needed: [3], blamed: new Set() });
  expect(lines.map((line) => Number(/fault (\d+)/.exec(line)?.[1] ?? 0))).toEqual([
    3, 42, 43, 44, 45, 46, 47, 48, 49, 50, 0,
  ]);
  expect(lines[0]).toBe('    3.000 s  fault 3, until 3.500 s: kill n1; it is needed');
  expect(lines.at(-1)).toBe('!  50.700 s  n2 ends by itself (status 2)');
  expect(omitted).toBe('The run has 90 more faults.');
});

test('a crash that only the log shows ends the steps', () => {
  const windows = Array.from({ length: 100 }, (_, at) => kill(at + 1));
  const facts = { windows, addedFaults: [], verdicts: [], alarms: [], unexpectedExits: [] };
  const failed = { node: 'n2', atMs: 50_700 };
  const { lines } = stepsOf({ facts, ops: [], leaders: [], needed: [], blamed: new Set(), failed });
  expect(lines.slice(-2)).toEqual(['   50.000 s  fault 50, until 50.500 s: kill n1', '!  50.700 s  n2 fails']);
});
