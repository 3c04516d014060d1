import { describe, expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { Op, OpType } from '../history/op.ts';
import { tableOfOps } from '../history/table-rows.ts';
import { plantSkippedMessage } from './plant-object-violation.ts';
import { plantStaleRegisterRead } from './plant-stale-register.ts';
import type { Planting } from './plant-violation.ts';
import {
  plantForgottenRead,
  plantLostAdd,
  plantOldToken,
  plantRepeatedAdd,
  plantRepeatedAnswer,
  plantWrongTotal,
} from './plant-wrong-answer.ts';
import type { Choice } from './shuffled.ts';

type Done = readonly [process: number, f: string, asked: unknown, answer: unknown];

/** Sequential operations on the object `key`, or without a key if `key` is null. */
function history(key: string | null, operations: readonly Done[]): readonly Op[] {
  return operations
    .flatMap(([process, f, asked, answer]) => [
      [process, 'invoke', f, asked] as const,
      [process, 'ok', f, answer] as const,
    ])
    .map(([process, type, f, value], index) => ({
      index,
      process,
      type,
      f,
      value,
      timeNs: index,
      ...(key !== null && { key }),
    }));
}

const counter = history('counter0', [
  [1, 'add', 1, 1],
  [2, 'read', null, 1],
  [1, 'add', 1, 1],
  [2, 'read', null, 2],
]);
const bank = history('bank0', [
  [1, 'read', null, { a: 5, b: 5 }],
  [2, 'read', null, { a: 4, b: 6 }],
]);
const lock = history('lock0', [
  [1, 'acquire', null, 1],
  [1, 'write', 1, 1],
  [1, 'release', null, null],
  [2, 'acquire', null, 2],
  [2, 'write', 2, 2],
]);
const ids = history('ids0', [
  [1, 'generate', null, 1],
  [2, 'generate', null, 2],
]);
const queue = history('queue0', [
  [1, 'enqueue', 1, 1],
  [1, 'enqueue', 2, 2],
  [2, 'dequeue', null, 1],
  [2, 'dequeue', null, 2],
  [2, 'dequeue', null, null],
]);
const session = history('session0', [
  [1, 'increment', null, 1],
  [1, 'read', null, 1],
]);
const registers = history(null, [
  [1, 'txn', [['w', 'x', 1]], [['w', 'x', 1]]],
  [1, 'txn', [['w', 'x', 2]], [['w', 'x', 2]]],
  [2, 'txn', [['r', 'x', null]], [['r', 'x', 2]]],
]);

describe.each<readonly [string, string, readonly Op[], (ops: readonly Op[], choose: Choice) => Planting]>([
  ['a lost increment', 'counter', counter, plantLostAdd],
  ['a repeated increment', 'counter', counter, plantRepeatedAdd],
  ['a wrong total', 'bank', bank, plantWrongTotal],
  ['a repeated token', 'fenced-lock', lock, plantRepeatedAnswer],
  ['a write with an old token', 'fenced-lock', lock, plantOldToken],
  ['a repeated identifier', 'unique-ids', ids, plantRepeatedAnswer],
  ['a repeated element', 'fifo-queue', queue, plantRepeatedAnswer],
  ['a lost element', 'fifo-queue', queue, plantSkippedMessage],
  ['a forgotten read', 'sessions', session, plantForgottenRead],
  ['a stale read of a register', 'rw-register', registers, plantStaleRegisterRead],
])('%s', (_name, model, ops, plant) => {
  const judged = (lines: readonly Op[]): string => checkHistory(tableOfOps(lines), { model }).kind;

  test.each([0, 1, 2])('planted at position %i is detected, and the original passes', (place) => {
    expect(judged(ops)).toBe('valid');
    const planting = plant(ops, (count) => place % count);
    expect(planting.kind).toBe('planted');
    if (planting.kind === 'planted') expect(judged(planting.ops), planting.sentence).toBe('invalid');
  });

  test('cannot be planted in a history without responses', () => {
    const asked = ops.filter(({ type }) => type === 'invoke').map((op, process) => ({ ...op, process }));
    expect(plant(asked, () => 0).kind).toBe('no-place');
  });
});

test('no lost element is planted in a queue if a crashed dequeue may have taken it', () => {
  const crashed = (['invoke', 'info'] satisfies OpType[]).map((type, place): Op => {
    const index = queue.length + place;
    return { index, process: 9, type, f: 'dequeue', key: 'queue0', value: null, timeNs: index };
  });
  expect(plantSkippedMessage([...queue, ...crashed], () => 0).kind).toBe('no-place');
});
