import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import type { PlannedOp } from '#interfaces';
import { read, write } from '../operation-rules.ts';
import { Bursts } from './bursts.ts';
import { numbered } from './drawn.ts';
import { stagger } from './stagger.ts';

/** The ops that begin at once after a burst at n0, if none ends. Nine processes are at home at three nodes, and every second op writes. */
function burst(writes: number, { mayVisit = true, rules = [read, write] } = {}): readonly string[] {
  const homeOf = (process: number): string => `n${process % 3}`;
  const bursts = new Bursts({ homeOf, mayVisit, idleMin: 3 });
  const source = numbered((number) => ({ f: 'any', value: null, rules: rules[(number + 1) % rules.length] }));
  let free = [0, 1, 2, 3, 4, 5, 6, 7, 8];
  const rng = seededRng(1);
  const first = bursts.around(stagger(0.001, source)).next({ nowNs: 0, free, rng });
  bursts.begin(['n0'], writes);
  const ops: PlannedOp[] = [];
  for (let next = first; next.kind === 'op'; ) {
    next = next.generator.next({ nowNs: 0, free, rng });
    if (next.kind === 'op') ops.push(next.op);
    free = free.filter((process) => ops.every((op) => op.process !== process));
  }
  return ops.map(
    (op) => `${op.rules?.access} ${op.node === undefined ? 'at home' : 'visiting'} ${op.node ?? homeOf(op.process)}`,
  );
}

test('a burst goes to its node whatever the rate, until it has had its writes, and leaves one process there idle', () => {
  expect(burst(2)).toEqual(['read at home n0', 'write at home n0', 'read visiting n0', 'write visiting n0']);
});

test('a burst leaves some processes idle, and ends if the workload never writes', () => {
  expect(burst(100)).toHaveLength(6);
  expect(burst(1, { rules: [read] })).toHaveLength(4);
});

test('processes that are bound to their node never visit another', () => {
  expect(burst(100, { mayVisit: false })).toEqual(['read at home n0', 'write at home n0', 'read at home n0']);
});
