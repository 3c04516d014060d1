import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { AppendOptions, PlannedOp } from '#interfaces';
import { append, appendOps, keysOfTransaction } from './append.ts';
import { finalReadsOf } from './final-reads.ts';
import { drive } from './testing/drive.ts';

const options: AppendOptions = { keysInUse: 10, appendsPerKey: 50, microsMax: 4 };

function run(changes: Partial<AppendOptions> = {}, opsMax = 2000, processes = 6): PlannedOp[] {
  return drive(appendOps({ ...options, ...changes }), {
    processes,
    rng: seededRng(5),
    opTimeNs: 5e6,
    outcome: (op) => ({ type: 'ok', value: op.value }),
    opsMax,
  });
}

type Micro = [f: string, key: string, value: number | null];
const micros = (ops: readonly PlannedOp[]): Micro[] => ops.flatMap((op) => op.value as Micro[]);
const appends = (ops: readonly PlannedOp[]): Micro[] => micros(ops).filter(([f]) => f === 'append');

test('every op is a transaction of one to four micro-operations, without a key of its own', () => {
  const ops = run();
  expect(ops.every(({ f, key }) => f === 'txn' && key === undefined)).toBe(true);
  const lengths = Object.groupBy(ops, ({ value }) => String((value as Micro[]).length));
  expect(Object.keys(lengths).sort()).toEqual(['1', '2', '3', '4']);
  for (const ofLength of Object.values(lengths)) expect(ofLength?.length).toBeGreaterThan(400);
});

test('about half of the micro-operations append, the others read', () => {
  const all = micros(run());
  expect(appends(run()).length / all.length).toBeCloseTo(0.5, 1);
  expect(all.filter(([f, , value]) => f !== 'append' && (f !== 'r' || value !== null))).toEqual([]);
});

test('no element is appended to a list twice', () => {
  const appended = appends(run()).map(([, key, element]) => `${key} ${element}`);
  expect(new Set(appended).size).toBe(appended.length);
});

test('a list is replaced after its quota of appends, and the number of active lists stays constant', () => {
  const ops = run();
  const byKey = Object.groupBy(appends(ops), ([, key]) => key);
  expect(Object.values(byKey).every((ofKey) => (ofKey?.length ?? 0) <= 50)).toBe(true);
  expect(Object.keys(byKey).length).toBeGreaterThan(30);
  expect(new Set(micros(ops.slice(0, 200)).map(([, key]) => key)).size).toBeGreaterThanOrEqual(8);
});

test('some lists are contended, and all are used', () => {
  const counts = Object.values(Object.groupBy(micros(run({ appendsPerKey: 100_000 })), ([, key]) => key));
  expect(counts).toHaveLength(10);
  const sorted = counts.map((list) => list?.length ?? 0).toSorted((a, b) => b - a);
  expect((sorted[0] ?? 0) / micros(run()).length).toBeCloseTo(0.5, 1);
});

test('the share of transactions that read every active list is configurable', () => {
  const isScan = ({ value }: PlannedOp): boolean => {
    const all = value as Micro[];
    return new Set(all.map(([, key]) => key)).size === 10 && all.length === 10 && all.every(([f]) => f === 'r');
  };
  expect(run().filter(isScan)).toEqual([]);
  const ops = run({ scanFraction: 0.25 });
  expect(ops.filter(isScan).length / 2000).toBeCloseTo(0.25, 1);
  const others = micros(ops.filter((op) => !isScan(op)));
  expect(others.every(([f]) => f === 'append')).toBe(true);
});

test('the lists can be used evenly', () => {
  const shareOfFirst = (changes: Partial<AppendOptions>): number => {
    const all = micros(run({ appendsPerKey: 10_000, ...changes }));
    return all.filter(([, key]) => key === 'a0').length / all.length;
  };
  expect(shareOfFirst({})).toBeCloseTo(0.5, 1);
  expect(shareOfFirst({ keys: 'even' })).toBeCloseTo(0.1, 1);
});

test('the ops do not depend on which processes are free', () => {
  const contents = (processes: number): unknown[] => run({}, 500, processes).map(({ value }) => value);
  expect(contents(2)).toEqual(contents(9));
});

test('the final reads reach every list through every node', () => {
  const reads = drive(finalReadsOf(append, ['a0', 'a1'], ['n1', 'n2']), {
    processes: 2,
    rng: seededRng(1),
    opTimeNs: 1,
    outcome: () => ({ type: 'ok', value: [] }),
    opsMax: 100,
  });
  expect(reads.map(({ value, node }) => `${JSON.stringify(value)}@${node}`)).toEqual([
    '[["r","a0",null]]@n1',
    '[["r","a0",null]]@n2',
    '[["r","a1",null]]@n1',
    '[["r","a1",null]]@n2',
  ]);
  expect(reads.every((op) => op.final === true && op.f === 'txn')).toBe(true);
});

test('the keys of a transaction are those of its micro-operations', () => {
  expect(
    keysOfTransaction([
      ['append', 'a0', 1],
      ['r', 'a1', null],
    ]),
  ).toEqual(['a0', 'a1']);
  expect([null, 'a0', [['r']], [7]].flatMap(keysOfTransaction)).toEqual([]);
});
