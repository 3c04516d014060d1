import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { seededRng } from '#foundation';
import { workloadOf } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Generator, PlannedOp } from '#interfaces';
import { equalNodes } from '#nemesis';
import { keysRead, keysWritten, type Workload } from '#workloads';
import { ReadBack } from './read-back.ts';

type Load = Readonly<{ workload: string; kind: 'windows' | 'dense'; between: number; during: number }>;

/** One client of one node, which is killed five times. Returns the successful operations before, between and after the kills. */
function periodsOf({ workload, kind, between, during }: Load): readonly (readonly PlannedOp[])[] {
  const plan = {
    ...equalNodes(['n1']),
    workload,
    concurrency: 1,
    opTimeoutMs: 5000,
    environment: 'sim',
    schedule: { kind, steps: [{}] },
    register: { keysInUse: 1, opsPerKey: 300, values: 'unique' },
    append: { keysInUse: 10, appendsPerKey: 128, microsMax: 4 },
  } as unknown as RunPlan;
  const rng = seededRng(1);
  const readBack = new ReadBack(plan, workloadOf(plan), { homeOf: () => 'n1', rng });
  const context = { nowNs: 0, free: [0], rng };
  const take = (line: Pick<Op, 'process' | 'type' | 'f' | 'value'>): void => {
    const op = { ...line, index: 0, timeNs: 0, node: 'n1' };
    readBack.take(op);
    readBack.ops.update(op, context);
  };
  const idle: Generator = { next: () => ({ kind: 'done' }), update: () => idle };
  const perform = (source: Generator, type: 'ok' | 'fail'): readonly PlannedOp[] => {
    const next = source.next(context);
    if (next.kind !== 'op') return [];
    take({ ...next.op, type: 'invoke' });
    take({ ...next.op, type, ...(next.op.f === 'dequeue' && { value: null }) });
    return [next.op, ...(type === 'ok' ? perform(readBack.around(idle), type) : [])];
  };
  const tell = (phase: string, window: number): void =>
    take({
      process: 'nemesis',
      type: 'info',
      f: 'kill',
      value: { phase, window, fault: { kind: 'kill', nodes: ['n1'] } },
    });
  const part = workloadOf(plan).parts[0] as Workload;
  return Array.from({ length: 6 }, (_, window) => {
    if (window > 0) {
      tell('inject', window);
      for (let count = 0; count < during; count++) perform(readBack.ops, 'fail');
      tell('heal', window);
    }
    const ops = [...perform(readBack.around(idle), 'ok')];
    while (ops.filter((op) => keysWritten(part, op).length > 0).length < between)
      ops.push(...perform(readBack.ops, 'ok'));
    return ops;
  });
}

const workloads = [
  'register',
  'append',
  'rw-register',
  'counter',
  'bank',
  'monotonic',
  'keyed-set',
  'keyed-queue',
  'log',
];

test.each(workloads.flatMap((workload) => (['windows', 'dense'] as const).map((kind) => [workload, kind] as const)))(
  '%s, %s: a key from before each fault is written after it, although failed operations have used up the keys',
  (workload, kind) => {
    const part = workloadOf({ workload }).parts[0] as Workload;
    const periods = periodsOf({ workload, kind, between: 20, during: 1300 });
    for (const [place, after] of periods.slice(1).entries()) {
      const written = (periods[place] ?? []).flatMap((op) => keysWritten(part, op));
      const at = after.findIndex((op) => keysWritten(part, op).some((key) => written.includes(key)));
      expect(at).not.toBe(-1);
      if (part.kept?.kind !== 'retired') continue;
      const [write, read] = after.slice(at) as [PlannedOp, PlannedOp];
      expect(keysRead(part, read)).toEqual(keysWritten(part, write));
      // The key that was written last is read, and stays as it is.
      expect(after.flatMap((op) => keysRead(part, op))).toContain(written.at(-1));
      expect(after.flatMap((op) => keysWritten(part, op))).not.toContain(written.at(-1));
    }
  },
);

test.each(['register', 'keyed-set', 'keyed-queue', 'log'])('%s: no key gets a value twice', (workload) => {
  const writes = periodsOf({ workload, kind: 'windows', between: 60, during: 0 })
    .flat()
    .filter(({ f }) => ['write', 'cas', 'add', 'enqueue', 'send'].includes(f))
    .map(({ key, value }) => `${key} ${String([value].flat().at(-1))}`);
  expect(new Set(writes).size).toBe(writes.length);
});

test('with one write between the faults, a retired key returns after it was read, but never the first one', () => {
  const periods = periodsOf({ workload: 'register', kind: 'dense', between: 1, during: 0 });
  const keys = periods.map((ops) => ops.find(({ f }) => f !== 'read')?.key);
  const again = keys.findIndex((key, place) => keys.indexOf(key) < place);
  expect(keys.filter((key) => key === keys[0])).toHaveLength(1);
  expect(
    periods[again]
      ?.filter(({ key }) => key === keys[again])
      .map(({ f }) => f)
      .join(' '),
  ).toMatch(/^(read )+write read/);
});
