import { expect, test } from 'vitest';
import { InvariantViolation } from '#foundation';
import { operationOf } from './operation-of.ts';

const client = { client: 'run/7', sequence: 1, acknowledged: 0 };

const micros = [
  ['append', 'a0', 1],
  ['r', 'a0', null],
];

test.each([
  [
    { f: 'read', key: 'x', value: null },
    { f: 'read', key: 'x' },
  ],
  [
    { f: 'write', key: 'x', value: 1 },
    { f: 'write', key: 'x', value: 1 },
  ],
  [
    { f: 'cas', key: 'x', value: [1, 2] },
    { f: 'cas', key: 'x', from: 1, to: 2 },
  ],
  [
    { workload: 'keyed-lock', f: 'acquire', key: 'lock0', value: null },
    {
      f: 'txn',
      micros: [
        ['=', 'lock0/holder', null],
        ['w', 'lock0/holder', 'run/7'],
        ['add', 'lock0/token', 1],
      ],
    },
  ],
  [
    { f: 'txn', value: micros },
    { f: 'txn', micros },
  ],
])('the attempt %j becomes the operation %j', (attempt, operation) => {
  expect(operationOf({ ...client, ...attempt })).toEqual(operation);
});

test.each([
  { f: 'read', value: null },
  { f: 'write', key: 'x', value: [1] },
  { f: 'cas', key: 'x', value: 1 },
  { f: 'cas', key: 'x', value: [1, {}] },
  { f: 'increment', key: 'x', value: 1 },
  { f: 'txn', value: [] },
])('the attempt %j is rejected', (attempt) => {
  expect(() => operationOf({ ...client, ...attempt })).toThrow(InvariantViolation);
});
