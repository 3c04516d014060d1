import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { drive, usualOptions } from '../testing/drive.ts';
import { historyOf, type Step } from '../testing/history-of.ts';
import type { ClockError } from '../workload.ts';
import { checkLeases } from './check-leases.ts';
import { leases } from './leases.ts';

const lease = { lease: 1, ttl: 5 };
const grant: Step = ['grant', lease, lease];
const revoke = (more: Step[3] = {}): Step => ['revoke', lease, lease, more];
const renew = (more: Step[3], isGone = false): Step => ['renew', lease, { isGone }, more ?? {}];
const attach = (id: number, item = id, more: Step[3] = {}): Step => [
  'attach',
  { ...lease, id, item },
  { isGone: false },
  more,
];
const read = (atS: number, ids: readonly number[], { term = 1, final = false } = {}): Step => [
  'read',
  null,
  { term, held: ids.map((id) => [id, 5]) },
  { atS, final },
];
const start = [grant, attach(2), read(1, [2])];
/** Another lease that expires, so that a history shows enough. */
const expiry: readonly Step[] = [
  ['grant', { lease: 8, ttl: 2 }, null, { atS: 100 }],
  ['attach', { lease: 8, ttl: 2, id: 9, item: 9 }, { isGone: false }],
  read(110, []),
];

function outcomeOf(steps: readonly Step[]): string {
  const { kind, code = kind } = checkLeases(historyOf(steps));
  return code;
}

test.each<[string, readonly Step[]]>([
  ['an expiry on time', [...start, read(5, [])]],
  ['a late expiry under faults', [...start, read(60, [2]), read(61, [])]],
  ['a late expiry after a change of leader', [...start, read(2, [2], { final: true }), read(30, [2], { term: 2 })]],
  ['an expiry after a renewal without a response', [...start, renew({}), renew({ atS: 4, type: 'info' }), read(6, [])]],
  ['a revoke', [...start, revoke(), read(2, [])]],
  ['a revoke without a response', [...start, revoke({ type: 'info' }), read(2, [2]), read(3, []), revoke()]],
  ['a read during a revoke', [...start, revoke({ overlaps: true }), read(2, [2])]],
  ['a key that is written again', [...start, attach(3, 2), read(2, [3])]],
  [
    'a write without a response that comes late',
    [...start, attach(3, 2, { type: 'info' }), attach(4, 2), read(2, [3])],
  ],
])('%s is valid', (_name, steps) => {
  expect(outcomeOf([...steps, ...expiry])).toBe('valid');
});

test.each<[string, readonly Step[]]>([
  ['Lease ended early', [...start, read(4, [])]],
  ['Lease ended early', [...start, renew({ atS: 4 }), read(8, [])]],
  ['Lease ended early', [...start, renew({}), renew({ atS: 4 }, true)]],
  ['Lease ended early', [...start, read(2, []), revoke()]],
  ['Key outlived its lease', [...start, revoke(), read(2, [2])]],
  ['Key outlived its lease', [...start, revoke(), attach(3)]],
  ['Key outlived its lease', [...start, read(6, []), read(7, [2])]],
  ['Key outlived its lease', [...start, attach(3), read(6, [3])]],
  ['Stale key', [...start, attach(3, 2), read(2, [2])]],
  ['Unwritten key', [...start, attach(3, 3, { type: 'fail' }), read(2, [2, 3])]],
  ['Lease never expired', [...start, read(2, [2], { final: true }), read(30, [2])]],
  ['saw-nothing', start],
  ['saw-nothing', [...start, renew({ atS: 6 }, true), ...expiry]],
])('%s, case %#', (code, steps) => {
  expect(outcomeOf(steps)).toBe(code);
});

const answered = (f: string, answer: unknown): Step => [f, f === 'read' ? null : { ...lease, id: 3, item: 3 }, answer];

test.each<[string, readonly Step[]]>([
  ['returned [[2,5]], but it has to return {"held":[[ID,TTL],…]}', [...start, answered('read', [[2, 5]])]],
  ['returned {"held":[2]}', [...start, answered('read', { held: [2] })]],
  ['returned {"held":["[2,5]"]}', [...start, answered('read', { held: ['[2,5]'] })]],
  ['a whole number as "term"', [...start, answered('read', { held: [[2, 5]], term: '7' })]],
  ['returned null, but it has to return {"isGone":false}', [...start, revoke(), answered('attach', null)]],
  ['returned {"gone":true}', [...start, answered('renew', { gone: true })]],
  ['every "renew" found its lease gone', [...start, renew({}, true)]],
  ['every "attach" found its lease gone', [grant, answered('attach', { isGone: true })]],
  ['no "read" returned a value', [grant, attach(2), read(1, [])]],
  ['no "read" returned a value', [grant, attach(2), answered('read', { held: [[5, 2]] })]],
])('a wrong client is not taken for a bug: %s', (reason, steps) => {
  expect(checkLeases(historyOf(steps))).toMatchObject({ code: 'refused', reasons: [expect.stringContaining(reason)] });
});

test.each(Object.entries(leases.plantings))('the planted %s is convicted', (_name, plant) => {
  const planting = plant(historyOf([...start, read(6, [2]), read(7, [])]), () => 0);
  expect(planting.kind === 'planted' && checkLeases(planting.ops).kind).toBe('invalid');
});

test.each([[[]], [leases.optional ?? []]])('the generator issues every operation but %j', (omitted) => {
  const options = { processes: 4, rng: seededRng(1), opTimeNs: 1e9, opsMax: 300 };
  const ops = drive(leases.generator({ ...usualOptions, omitted }), {
    ...options,
    outcome: ({ value }) => ({ type: 'ok', value }),
  });
  expect([...new Set(ops.map(({ f }) => f)), ...omitted].toSorted()).toEqual(Object.keys(leases.operations).toSorted());
});

test('the generator leaves out what the system lacks', () => {
  const ops = drive(leases.generator({ ...usualOptions, omitted: ['renew'], lacked: ['revoke'] }), {
    processes: 4,
    rng: seededRng(1),
    opTimeNs: 1e9,
    opsMax: 300,
    outcome: ({ value }) => ({ type: 'ok', value }),
  });
  expect(new Set(ops.map(({ f }) => f))).toEqual(new Set(['grant', 'attach', 'read']));
});

test('the ending reads until the keys of short leases are gone', () => {
  const rng = seededRng(1);
  const answers = [[5, 60], [5], [60]].map((ttls) => ({ held: ttls.map((ttl) => [ttl, ttl]) }));
  const ending = historyOf(start).reduce(
    (before, op) => before?.update(op, { nowNs: 0, free: [], rng }),
    leases.ending,
  );
  const outcome = () => ({ type: 'ok', value: answers.shift() }) as const;
  expect(ending && drive(ending, { processes: 2, rng, opTimeNs: 1e6, opsMax: 9, outcome })).toHaveLength(3);
});

test.each<[string, ClockError, readonly Step[]]>([
  ['valid', { offsetMs: 1000, rateMax: 1 }, [read(4, [])]],
  ['Lease ended early', { offsetMs: 1000, rateMax: 1 }, [read(3.5, [])]],
  ['valid', { offsetMs: 0, rateMax: 1.25 }, [read(4, [])]],
  ['Lease ended early', { offsetMs: 0, rateMax: 1.1 }, [read(4, [])]],
  ['valid', { offsetMs: 4000, rateMax: 1 }, [read(2, [2], { final: true }), read(25, [2])]],
  ['Lease never expired', { offsetMs: 1000, rateMax: 1 }, [read(2, [2], { final: true }), read(25, [2])]],
])('the outcome is "%s" if the clocks may be wrong by %j', (outcome, error, steps) => {
  const { kind, code = kind } = checkLeases(historyOf([...start, ...steps, ...expiry]), error);
  expect(code).toBe(outcome);
});
