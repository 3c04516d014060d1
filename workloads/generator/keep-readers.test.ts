import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { PlannedOp } from '#interfaces';
import { read, write } from '../operation-rules.ts';
import { numbered } from './drawn.ts';
import { keepReaders } from './keep-readers.ts';

function processesFor(rules: PlannedOp['rules'], free: readonly number[]): ReadonlySet<number> {
  const source = numbered(() => ({ f: 'any', value: null, rules }));
  const generator = keepReaders((process) => `n${process % 2}`, source);
  const nexts = Array.from({ length: 40 }, (_, seed) => generator.next({ nowNs: 0, free, rng: seededRng(seed) }));
  return new Set(nexts.flatMap((next) => (next.kind === 'op' ? [next.op.process] : [])));
}

test('the last idle process of a node only reads, unless no node has one to spare', () => {
  expect(processesFor(write, [0, 1, 3])).toEqual(new Set([1, 3]));
  expect(processesFor(read, [0, 1, 3])).toEqual(new Set([0, 1, 3]));
  expect(processesFor(write, [0, 1])).toEqual(new Set([0, 1]));
});
