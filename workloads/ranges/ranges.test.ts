import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { drive, usualOptions } from '../testing/drive.ts';
import { historyOf, type Step } from '../testing/history-of.ts';
import { checkRanges } from './check-ranges.ts';
import { ranges } from './ranges.ts';

const entries = (text: string): readonly unknown[] =>
  text === '' ? [] : text.split(' ').map((entry) => entry.split(':').map(Number));
/** `found`: `key:id:revision` each. */
const read = (revision: number, found: string, at?: number): Step => [
  'read',
  { read: [0, 9], ...(at !== undefined && { back: revision - at }) },
  { revision, at, found: entries(found) },
];
const put = (id: number, keys: readonly number[], revision: number): Step => ['put', { id, put: keys }, { revision }];
const lost = (f: string, request: object, type: 'info' | 'fail' = 'info'): Step => [f, request, request, { type }];
const remove = (revision: number, deleted: string): Step => [
  'delete',
  { delete: [1, 3] },
  { revision, deleted: entries(deleted) },
];
const guarded = (since: number, isRefused: boolean): Step => [
  'txn',
  { id: 9, read: [1, 2], put: [5], back: 0, isGuarded: true },
  { revision: isRefused ? 2 : 3, since, isRefused, found: entries('1:7:2') },
];
const first = put(7, [1, 2], 2);
const both = '1:7:2 2:7:2';

function outcomeOf(steps: readonly Step[]): string {
  const { kind, code = kind } = checkRanges(historyOf(steps));
  return code;
}

test.each<[string, readonly Step[]]>([
  ['an old revision', [first, put(8, [1], 3), read(3, both, 2), read(3, '', 1)]],
  ['a delete', [first, remove(3, both), read(3, ''), read(3, both, 2), remove(3, '')]],
  [
    'a write without a response that comes late',
    [first, lost('put', { id: 8, put: [1] }), read(2, both), read(5, '1:8:4 2:7:2')],
  ],
  [
    'a delete without a response',
    [first, remove(3, both), put(8, [1], 4), lost('delete', { delete: [0, 2] }), read(4, '1:8:4'), read(5, '')],
  ],
  [
    'a read during a write',
    [first, ['read', { read: [0, 9] }, { revision: 2, found: entries(both) }, { overlaps: true }], put(8, [1], 3)],
  ],
  ['guards', [first, guarded(1, true), guarded(2, false)]],
])('%s is valid', (_name, steps) => {
  expect(outcomeOf(steps)).toBe('valid');
});

test.each<[string, readonly Step[]]>([
  ['Missing key', [first, read(2, '1:7:2')]],
  ['Missing key', [lost('txn', { id: 7, put: [1, 2] }), read(2, '1:7:2')]],
  ['Missing key', [first, read(2, both), lost('delete', { delete: [2, 3] }), read(3, '')]],
  ['Missing key', [first, read(2, both), remove(3, '1:7:2')]],
  ['Key from another revision', [first, remove(3, both), read(3, both)]],
  ['Key from another revision', [first, read(2, both, 1)]],
  ['Key from another revision', [first, lost('delete', { delete: [0, 9] }), read(3, ''), read(4, both)]],
  ['Key from another revision', [first, lost('txn', { id: 8, put: [3], delete: [1, 2] }), read(3, `${both} 3:8:3`)]],
  ['Value from another revision', [first, put(8, [1], 3), read(3, both)]],
  ['Revision went back', [first, read(2, both), read(1, '')]],
  ['Revision given twice', [first, read(2, both), put(8, [3], 2)]],
  ['Write with two revisions', [first, read(2, both), read(3, '1:7:3 2:7:3')]],
  ['Unwritten value', [first, read(2, '1:6:2 2:7:2')]],
  ['Refused write took effect', [lost('txn', { id: 7, put: [1, 2] }, 'fail'), read(2, both)]],
  ['Wrong comparison', [first, guarded(1, false)]],
  ['Wrong comparison', [first, guarded(2, true)]],
  ['Wrong range', [first, read(2, `${both} 1:7:2`)]],
  [
    'Read of a compacted revision',
    [first, read(2, both), ['compact', { back: 0 }, { revision: 2, at: 2 }], read(2, '', 1)],
  ],
  ['saw-nothing', []],
  ['saw-nothing', [read(1, '')]],
  ['saw-nothing', [first, read(2, both), lost('delete', { delete: [1, 2] }, 'fail')]],
])('%s, case %#', (code, steps) => {
  expect(outcomeOf(steps)).toBe(code);
});

const reading = (answer: unknown, more: object = {}): Step => ['read', { read: [0, 9], ...more }, answer];
const found = entries(both);

test.each<[string, Step]>([
  ['returned [], but it has to return an object with a whole number as "revision"', reading([])],
  ['returned {"revision":"2"', reading({ revision: '2', found })],
  ['"found" as a list', reading({ revision: 2, kvs: found })],
  ['"found" as a list', reading({ revision: 2, found: [[1, 7]] })],
  ['"deleted" as a list', ['delete', { delete: [1, 3] }, { revision: 3, deleted: 2 }]],
  ['"deleted" as a list', ['delete', { delete: [1, 3] }, { revision: 3 }]],
  ['its old revision as "at"', reading({ revision: 2, found: [] }, { back: 1 })],
  ['its old revision as "at"', reading({ revision: 2, found, at: 0 }, { back: 2 })],
  ['its old revision as "at"', reading({ revision: 2, found, since: 1 }, { back: 1 })],
  ['either "at" or "since"', ['txn', { read: [0, 9], back: 0 }, { revision: 2, found, at: 2, since: 2 }]],
  ['neither "at" nor "since"', reading({ revision: 2, found, at: 0 })],
  ['"isRefused":true only beside "since"', ['txn', { read: [0, 9] }, { revision: 2, found, isRefused: true }]],
  ['no read returned a key', read(2, '')],
  ['no read returned a key', read(2, '7:1:2 7:2:2')],
  ['no read returned a key', read(2, '1:7:0 2:7:0')],
])('a wrong client is not taken for a bug: %s, case %#', (reason, step) => {
  const verdict = checkRanges(historyOf([first, step]));
  expect(verdict).toMatchObject({ code: 'refused', reasons: [expect.stringContaining(reason)] });
});

test.each([
  ['old-revisions', /back|compact/],
  ['delete', /delete/],
])('a store without %s is never asked for that', (word, pattern) => {
  const options = { processes: 4, rng: seededRng(1), opTimeNs: 1e8, opsMax: 200 };
  const textOf = (lacked: readonly string[]): string =>
    JSON.stringify(
      drive(ranges.generator({ ...usualOptions, lacked }), { ...options, outcome: () => ({ type: 'ok', value: 1 }) }),
    );
  expect(textOf([])).toMatch(pattern);
  expect(textOf([word])).not.toMatch(pattern);
});

test.each(Object.entries(ranges.plantings))('the planted %s is convicted', (_name, plant) => {
  const planting = plant(historyOf([first, read(2, both), read(2, both), read(2, both, 2)]), () => 0);
  expect(planting.kind === 'planted' && checkRanges(planting.ops).kind).toBe('invalid');
});

test.each([[[]], [ranges.optional ?? []]])('the generator issues every operation but %j', (omitted) => {
  const options = { processes: 4, rng: seededRng(1), opTimeNs: 1e8, opsMax: 200 };
  const ops = drive(ranges.generator({ ...usualOptions, omitted }), {
    ...options,
    outcome: () => ({ type: 'ok', value: 1 }),
  });
  expect([...new Set(ops.map(({ f }) => f)), ...omitted].toSorted()).toEqual(Object.keys(ranges.operations).toSorted());
});
