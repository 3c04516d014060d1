import { expect, test } from 'vitest';
import type { Operation } from '#checker';
import type { WindowFacts } from '#harness/judge';
import { goodWindow } from '../../judge/testing/facts-of-a-good-run.ts';
import { faultContext } from './fault-context.ts';

const kill = goodWindow({ number: 1, text: 'kill n2', injectedMs: 400, startMs: 1000, endMs: 2000 });
const pause = goodWindow({ number: 2, text: 'pause n2', injectedMs: 3000, startMs: 3500, endMs: 4000 });

function textOf(
  windows: readonly WindowFacts[],
  [fromMs = 0, toMs = fromMs]: readonly number[],
  needed: readonly number[] | null = null,
): string {
  return faultContext(windows, { fromMs, toMs, operations: [] }, needed).join(' ');
}

test('a moment between two faults is placed after the earlier one', () => {
  expect(textOf([kill, pause], [300])).toBe('It happened at 0.30 s, before the first fault.');
  expect(textOf([kill, pause], [2500])).toBe('It happened at 2.50 s, after window 1 (kill n2, 0.40 s to 2.00 s).');
});

test('a fault counts from its injection, before its first proof', () => {
  expect(textOf([kill, pause], [700])).toMatch(/matters: window 1 \(kill n2, 0.40 s to 2.00 s\)$/);
  expect(textOf([{ ...kill, kind: 'crash' }], [700])).toMatch('armed at 0.40 s, 1.00 s to 2.00 s');
});

test('a fault is named if it overlaps only the write whose value was read', () => {
  const write = { invokeNs: 1.9e9, completeNs: 3.1e9 } as Operation;
  const sentences = faultContext([kill, pause], { fromMs: 3200, toMs: 3300, operations: [write] }, null);
  expect(sentences.slice(1)).toEqual([expect.stringMatching(/^window 1 /), expect.stringMatching(/^window 2 /)]);
});

test('the work of an operation may be destroyed by any fault until the check that misses it', () => {
  const power = goodWindow({ number: 3, text: 'power n2', startMs: 8000, endMs: 9000 });
  const named = (atMs: number): readonly string[] =>
    faultContext([kill, pause, power], { fromMs: atMs, toMs: atMs, operations: [], isOfOperation: true }, null);
  expect(named(3600)).toEqual([
    'Its operation ran at 3.60 s, and a later fault may have undone it. One run does not show which of these faults matter:',
    expect.stringMatching(/^window 2 \(pause/),
    expect.stringMatching(/^window 3 \(power/),
  ]);
  expect(named(100)).toHaveLength(4);
  expect(named(9500)).toEqual([expect.stringMatching(/^Its operation ran at 9.50 s, after window 3 /)]);
  expect(textOf([kill, pause, power], [3600])).not.toContain('window 3');
});

test('a crash whose system call never came is not named', () => {
  expect(textOf([{ ...kill, hitsCalls: true, outcome: 'idle' }], [1500])).toMatch('before the first fault');
});

test('a fault is needed only if shrinking has shown it', () => {
  expect(textOf([kill, pause], [1500, 3500], [1])).toMatch(/^Needed: window 1 .* matters: window 2 /);
  expect(textOf([kill, pause], [1500, 3500], [1, 2])).not.toMatch('matter');
  expect(textOf([kill, pause], [1500, 3500], [])).not.toMatch(/needed/i);
  expect(textOf([], [1], [])).toMatch('no fault is needed');
  expect(textOf([], [1])).toBe('The run had no faults.');
});

function withAddedPause(injectedMs: number, atMs: number): readonly string[] {
  const times = { injectedMs, endMs: injectedMs + 50 };
  const added = { purpose: 'recovery', kind: 'pause', name: 'pause', text: 'pause n3', targets: 'n3' } as const;
  return faultContext([kill, pause], { fromMs: atMs, toMs: atMs, operations: [] }, null, null, [
    { ...added, ...times },
  ]);
}

test('a failure that follows an added fault is placed after that one, and not after the last window', () => {
  expect(withAddedPause(4500, 4600)).toEqual([
    'It happened at 4.60 s, after a fault that the run itself had added to test recovery: pause n3, 4.50 s to 4.55 s.',
    'The last fault of the schedule was window 2 (pause n2, 3.00 s to 4.00 s).',
  ]);
});

test('an earlier added fault is named too, and a later one is not', () => {
  const sentence = 'The run itself added 1 fault to test recovery: pause n3, 2.50 s to 2.55 s.';
  expect(withAddedPause(2500, 4600)).toEqual([expect.stringMatching(/after window 2/), sentence]);
  expect(withAddedPause(2500, 3600)).toContain(sentence);
  expect(withAddedPause(4500, 4200).join()).not.toContain('n3');
});
