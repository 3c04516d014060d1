import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { byTurns, type ClientTurn } from './by-turns.ts';
import { numbered } from './drawn.ts';
import { stagger } from './stagger.ts';

test('in a turn each client of its nodes issues one op at once, and afterwards the rate applies again', () => {
  let turn: ClientTurn | null = null;
  const ops = numbered(() => ({ f: 'read', value: null }));
  let generator = byTurns({ current: () => turn, homeOf: (process) => `n${process % 2}` }, stagger(1, ops));
  const rng = seededRng(1);
  /** The processes that issue an op at this time. All of them stay free. */
  const issuedAt = (seconds: number): readonly number[] => {
    const next = generator.next({ nowNs: seconds * 1e9, free: [0, 1, 2, 3], rng });
    if (next.kind !== 'done') generator = next.generator;
    return next.kind === 'op' ? [next.op.process, ...issuedAt(seconds)].toSorted((one, other) => one - other) : [];
  };
  expect(issuedAt(0)).toHaveLength(1);
  turn = { nodes: ['n1'] };
  expect([issuedAt(0), issuedAt(5)]).toEqual([[1, 3], []]);
  turn = { nodes: ['n1'] };
  expect(issuedAt(5)).toEqual([1, 3]);
  turn = { nodes: [] };
  expect(issuedAt(10)).toEqual([]);
  turn = null;
  expect(issuedAt(15)).toHaveLength(1);
});
