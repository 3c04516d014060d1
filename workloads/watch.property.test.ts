import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkHistory, type Op } from '#checker';
import { seededRng } from '#foundation';
import type { Generator, PlannedOp } from '#interfaces';
import { usualOptions } from './testing/drive.ts';
import { watch } from './watch.ts';

type Change = readonly [revision: number, value: unknown];
/** Changes the events that the store sends after the revision `after`. */
type Bug = (changes: readonly Change[], after: number) => readonly Change[];

/**
 * The history of the workload on a store that loses requests and answers, applies writes late, lags and compacts. Operations overlap, and
 * each takes effect between its two lines.
 */
function historyOf(seed: number, processes: number, bug: Bug = (changes) => changes): readonly Op[] {
  const rng = seededRng(seed);
  const [ops, log, late]: [Op[], Change[], unknown[]] = [[], [], []];
  let generator = watch.generator(usualOptions);
  let ending = watch.ending as Generator;
  let free = Array.from({ length: processes }, (_, process) => process);
  let nowNs = 0;
  let compacted = 0;
  let isHealed = false;
  const running = new Map<PlannedOp, Pick<Op, 'type' | 'value'> | null>();

  const record = ({ process, f, node = 'n1' }: PlannedOp, { type, value }: Pick<Op, 'type' | 'value'>): void => {
    const op = { index: ops.length, process, type, f, value, node, timeNs: nowNs };
    ops.push(op);
    [generator, ending] = [generator.update(op, { nowNs, free, rng }), ending.update(op, { nowNs, free, rng })];
  };
  const append = (value: unknown): number =>
    log[log.push([(log.at(-1)?.[0] ?? 0) + rng.int(1, 3), value]) - 1]?.[0] ?? 0;
  const perform = ({ f, value }: PlannedOp): Pick<Op, 'type' | 'value'> => {
    const luck = isHealed ? 1 : rng.fraction();
    if (luck < 0.1 || (f === 'watch' && luck < 0.3)) return { type: 'fail', value };
    if (f === 'publish') {
      if (luck >= 0.3) return { type: 'ok', value: append(value) };
      if (luck < 0.2) late.push(value);
      else append(value);
      return { type: 'info', value };
    }
    const { after } = value as { after: number };
    if (after < compacted) return { type: 'ok', value: { compacted } };
    return { type: 'ok', value: bug(log.filter(([revision]) => revision > after).slice(0, rng.int(0, 6)), after) };
  };

  for (;;) {
    nowNs += isHealed ? 50e6 : 10e6;
    isHealed ||= ops.length > 400 && running.size === 0;
    if (late.length > 0 && rng.fraction() < 0.05) append(late.pop());
    if (log.length > 40 && !isHealed && rng.fraction() < 0.005) compacted = log.at(-5)?.[0] ?? 0;
    const next = ops.length > 400 && !isHealed ? null : (isHealed ? ending : generator).next({ nowNs, free, rng });
    if (next?.kind === 'done' || nowNs > 60e9) return ops;
    if (next !== null && !isHealed) generator = next.generator;
    if (next?.kind === 'op') {
      free = free.filter((process) => process !== next.op.process);
      running.set(next.op, null);
      record(next.op, { type: 'invoke', value: next.op.value });
    }
    for (const [op, outcome] of running) {
      if (!isHealed && rng.fraction() < 0.5) continue;
      if (outcome === null) running.set(op, perform(op));
      else {
        running.delete(op);
        free = [...free, outcome.type === 'info' ? op.process + processes : op.process];
        record(op, outcome);
      }
    }
  }
}

const forRuns = (numRuns: number, law: (seed: number, processes: number) => void): void =>
  fc.assert(fc.property(fc.nat(), fc.integer({ min: 2, max: 10 }), law), { seed: 1, numRuns });

test('a correct store is valid despite lost answers, reconnects and compaction, and every planted violation is found', () => {
  forRuns(40, (seed, processes) => {
    const ops = historyOf(seed, processes);
    expect(checkHistory(ops)).toMatchObject({ kind: 'valid', model: 'watch' });
    const rng = seededRng(seed);
    for (const plant of Object.values(watch.plantings)) {
      const planting = plant(ops, (count) => rng.int(0, count - 1));
      expect(planting.kind === 'planted' && checkHistory(planting.ops).kind).toBe('invalid');
    }
  });
});

test.each<[string, Bug]>([
  ['Missed event', (changes) => (changes.length > 2 ? changes.slice(1) : changes)],
  ['Watch went back in time', (changes) => changes.toReversed()],
  ['Duplicate event', (changes, after) => (after > 0 ? [[after, 0], ...changes] : changes)],
  ['Event never delivered', (changes) => changes.filter(([revision]) => revision < 30)],
])('a broken store is convicted: %s', (name, bug) => {
  forRuns(3, (seed, processes) => {
    expect(checkHistory(historyOf(seed, processes, bug))).toMatchObject({
      evidence: expect.arrayContaining([expect.stringContaining(name)]),
    });
  });
});
