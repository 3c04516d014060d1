import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { Generator, PlannedOp } from '#interfaces';
import { type DriveOptions, drive } from '../testing/drive.ts';
import type { Intent } from './intent.ts';
import { stagger } from './stagger.ts';
import { until } from './until.ts';
import { untilOk } from './until-ok.ts';

const each = (intents: readonly Intent[]): Generator => untilOk(1, intents);

const reads = (key: string, count: number): Intent[] =>
  Array.from({ length: count }, () => ({ f: 'read', key, value: null }));

const run = (generator: Generator, options: Partial<DriveOptions> = {}): PlannedOp[] =>
  drive(generator, {
    processes: 4,
    rng: seededRng(1),
    opTimeNs: 1e6,
    outcome: (op) => ({ type: 'ok', value: op.value }),
    opsMax: 10_000,
    ...options,
  });

const keysOf = (ops: readonly PlannedOp[]): string => ops.map((op) => op.key).join('');

test('untilOk issues its intents in order', () => {
  expect(keysOf(run(each([...reads('a', 2), ...reads('b', 1)])))).toBe('aab');
});

test('a process is given one op at a time', () => {
  const ops = run(each(reads('a', 9)), { processes: 2, opTimeNs: 10 });
  expect(ops.map((op) => op.atNs)).toEqual([0, 0, 10, 10, 20, 20, 30, 30, 40]);
  for (const process of [0, 1]) {
    const times = ops.filter((op) => op.process === process).map((op) => op.atNs);
    expect(new Set(times).size).toBe(times.length);
  }
});

test('until starts no op at or after its deadline, and ends an infinite source', () => {
  const ops = run(until(50, each(reads('a', 99))), { processes: 1, opTimeNs: 10 });
  expect(ops.map((op) => op.atNs)).toEqual([0, 10, 20, 30, 40]);
  const never: Generator = { next: () => ({ kind: 'pending', untilNs: null, generator: never }), update: () => never };
  expect(run(until(50, never))).toEqual([]);
});

test('until follows a moving deadline and drops no op from the source', () => {
  let endNs = 25;
  let asked = 0;
  const movingEnd = (): number => {
    asked += 1;
    if (asked > 4) endNs = 45;
    return endNs;
  };
  const ops = run(until(movingEnd, each(reads('a', 99))), { processes: 1, opTimeNs: 10 });
  expect(ops.length).toBe(5);
});

test('stagger maintains the average rate, with uneven gaps', () => {
  const ops = run(stagger(100, each(reads('a', 1000))));
  const lastNs = ops.at(-1)?.atNs ?? 0;
  expect(lastNs / 1e9).toBeGreaterThan(9);
  expect(lastNs / 1e9).toBeLessThan(11);
  const gapsMs = ops.slice(1).map((op, index) => Math.round((op.atNs - (ops[index]?.atNs ?? 0)) / 1e6));
  expect(new Set(gapsMs).size).toBeGreaterThan(15);
  expect(Math.max(...gapsMs)).toBeLessThanOrEqual(20);
});

test('stagger at rate 0 gives no ops', () => {
  expect(run(stagger(0, each(reads('a', 10))))).toEqual([]);
});

test('after an outage stagger continues at its rate, without a burst', () => {
  const source = each(reads('a', 50));
  const outage: Generator = {
    next: (context) =>
      context.nowNs < 1e9 ? { kind: 'pending', untilNs: 1e9, generator: outage } : source.next(context),
    update: () => outage,
  };
  const timesMs = run(stagger(100, outage)).map((op) => op.atNs / 1e6);
  expect(timesMs[0]).toBe(1000);
  expect(timesMs.at(-1)).toBeGreaterThan(1300);
});

test('untilOk backs off at a node that only fails, and goes on at the others', () => {
  const keys = Array.from({ length: 20 }, (_, key) => String(key));
  const intents = keys.flatMap((key) => ['n1', 'n2'].map((node) => ({ f: 'read', key, value: null, node })));
  const untilNs = 30e9;
  const ops = run(untilOk(1000, intents, undefined, { pauseMs: 50, backsOff: true }), {
    outcome: ({ node, atNs }) => ({ type: node === 'n1' && atNs < untilNs ? 'fail' : 'ok', value: null }),
  });
  const timesAt = (node: string): number[] => ops.filter((op) => op.node === node).map(({ atNs }) => atNs);
  expect(Math.max(...timesAt('n2'))).toBeLessThan(50e6);
  expect(timesAt('n1').filter((atNs) => atNs < untilNs).length).toBeLessThan(120);
  expect(timesAt('n1').filter((atNs) => atNs >= untilNs && atNs < untilNs + 1e9)).toHaveLength(keys.length);
});

test('untilOk retries failed ops up to the maximum, but not successful ones', () => {
  const failing = new Set(['b']);
  const ops = run(untilOk(3, [...reads('a', 1), ...reads('b', 1), ...reads('c', 1)]), {
    outcome: (op) => ({ type: failing.has(op.key ?? '') ? 'info' : 'ok', value: null }),
  });
  expect(keysOf(ops)).toBe('abcbb');
});
