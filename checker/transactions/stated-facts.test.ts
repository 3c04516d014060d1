import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { checkHistory, type HistoryCheckOptions } from '../check-history.ts';
import { readyCheck } from '../check-task.ts';
import { explanationForms } from '../explain/explanation.ts';

const stated: HistoryCheckOptions = { consistency: 'serializable', fields: { commit: 'version' } };
const missing = [
  ['r', 'x', null],
  ['w', 'y', 1],
];
const missed = [['w', 'x', 2]];

/** The first transaction misses the write of the second, so it has to commit first. */
function events(first: unknown, second: unknown): readonly object[] {
  return [
    { process: 0, type: 'invoke', f: 'txn', value: missing },
    { process: 1, type: 'invoke', f: 'txn', value: missed },
    { process: 1, type: 'ok', f: 'txn', value: missed, version: second },
    { process: 0, type: 'ok', f: 'txn', value: missing, version: first },
  ];
}

const shapes: Readonly<Record<string, typeof events>> = {
  events,
  completions: (first, second) => events(first, second).slice(2),
  'whole operations': (first, second) => [
    { process: 1, f: 'txn', value: missed, start: 2, end: 3, version: second },
    { process: 0, f: 'txn', value: missing, start: 1, end: 4, version: first },
  ],
};

test.each(Object.entries(shapes))('%s can state their order of commits, and a minimal history keeps it', (_, shape) => {
  expect(checkHistory(shape(2n ** 60n, 2n ** 60n + 1n), stated).kind).toBe('valid');
  const { anomaly, explanations = [] } = checkHistory(shape(10, 9.5), { ...stated, explain: true });
  expect(anomaly).toMatch(/^Wrong order of commits/);
  const minimal = explanationForms(explanations)?.minimal.map((line): object => JSON.parse(line)) ?? [];
  expect(checkHistory(minimal, { ...stated, fields: { commit: 'commit' } }).kind).toBe('invalid');
});

test.each([
  [undefined, /has no place in the order of commits/],
  [7, /has the same place in the order of commits/],
  ['7', /has the same place in the order of commits/],
  ['0/8A', /"version" is "0\/8A" for event 0/],
  [-1, /"version" is -1 for event 0/],
])('the place %s beside the place 7 is refused', (first, message) => {
  expect(() => checkHistory(events(first, 7), stated)).toThrow(message);
});

test('the options are refused where they do not apply', () => {
  const write = [{ process: 0, f: 'write', value: 1, start: 1, end: 2, version: 1 }];
  expect(() => checkHistory(write, { fields: { commit: 'version' } })).toThrow(/the model is register/);
  expect(() => checkHistory(write, { deferredWrites: true })).toThrow(/the model is register/);
  expect(() => checkHistory(events(1, 2), { ...stated, consistency: 'read-uncommitted' })).toThrow(/cannot be checked/);
});

test('the line on ignored fields leads to the order of commits', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'stated-facts-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const path = join(folder, 'history.jsonl');
  writeFileSync(
    path,
    events(2, 1)
      .map((event) => `${JSON.stringify(event)}\n`)
      .join(''),
  );
  const { run } = await readyCheck({ history: { path }, question: {}, timeLimitMs: 10_000, memoryLimitBytes: 2 ** 28 });
  expect(run({ onProgress: () => {}, onInvalid: () => {} }).file?.fields?.summary).toMatch(
    /Ignored fields: version\. .* --fields commit=version/,
  );
});

test('a violation names deferred writes only if no transaction saw its own write', () => {
  const blind = {
    process: 0,
    type: 'ok',
    value: [
      ['append', 'x', 1],
      ['r', 'x', []],
    ],
  };
  const seeing = {
    process: 0,
    type: 'ok',
    value: [
      ['append', 'y', 1],
      ['r', 'y', [1]],
    ],
  };
  const hinted = { kind: 'invalid', evidence: expect.arrayContaining([expect.stringContaining('--deferred-writes')]) };
  expect(checkHistory([blind])).toMatchObject(hinted);
  expect(checkHistory([blind], { deferredWrites: true }).kind).toBe('valid');
  expect(checkHistory([blind, seeing])).not.toMatchObject(hinted);
  expect(checkHistory([blind, seeing], { deferredWrites: true }).kind).toBe('invalid');
});
