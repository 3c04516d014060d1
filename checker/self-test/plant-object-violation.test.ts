import { describe, expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { Op, OpType } from '../history/op.ts';
import { tableOfOps } from '../history/table-rows.ts';
import { plantLostElement, plantLostMessage, plantSecondHolder } from './plant-object-violation.ts';
import type { Planting } from './plant-violation.ts';
import type { Choice } from './shuffled.ts';

type Line = readonly [process: number, type: OpType, f: string, value?: unknown];

function history(lines: readonly Line[]): readonly Op[] {
  return lines.map(([process, type, f, value = null], index) => ({ index, process, type, f, value, timeNs: index }));
}

/** An operation that completes before the next one begins. */
function done(process: number, f: string, value: unknown = null, answer: unknown = value): readonly Line[] {
  return [
    [process, 'invoke', f, value],
    [process, 'ok', f, answer],
  ];
}

const set = history([...done(0, 'add', 1), ...done(1, 'add', 2), ...done(2, 'read', null, [1, 2])]);
const queue = history([
  ...done(0, 'enqueue', 1),
  ...done(1, 'enqueue', 2),
  ...done(2, 'dequeue', null, 1),
  ...done(0, 'drain', null, [2]),
]);
const lock = history([0, 1, 2].flatMap((process) => [...done(process, 'acquire'), ...done(process, 'release')]));

describe.each<readonly [string, readonly Op[], (ops: readonly Op[], choose: Choice) => Planting]>([
  ['set-full', set, plantLostElement],
  ['total-queue', queue, plantLostMessage],
  [
    'total-queue',
    history([
      ...done(0, 'enqueue', 1),
      [1, 'invoke', 'dequeue'],
      [1, 'info', 'dequeue'],
      ...done(0, 'drain', null, [1]),
    ]),
    plantLostMessage,
  ],
  ['mutex', lock, plantSecondHolder],
])('a violation of a %s', (model, ops, plant) => {
  const judged = (lines: readonly Op[]): string => checkHistory(tableOfOps(lines), { model }).kind;

  test.each([0, 1])('planted at position %i is detected, and the original passes', (place) => {
    expect(judged(ops)).toBe('valid');
    const planting = plant(ops, (count) => place % count);
    expect(planting.kind).toBe('planted');
    if (planting.kind === 'planted') expect(judged(planting.ops), planting.sentence).toBe('invalid');
  });

  test('cannot be planted in a history without responses', () => {
    expect(
      plant(
        ops.filter(({ type }) => type === 'invoke'),
        () => 0,
      ).kind,
    ).toBe('no-place');
  });
});

test('no second holder is planted where an unknown release could explain the next acquire', () => {
  const unknown: readonly Line[] = [
    [3, 'invoke', 'release'],
    [3, 'info', 'release'],
  ];
  const ops = history([...done(0, 'acquire'), ...unknown, ...done(0, 'release'), ...done(1, 'acquire')]);
  expect(plantSecondHolder(ops, () => 0).kind).toBe('no-place');
});
