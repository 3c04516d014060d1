import { describe, expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import type { HistoryEvent } from './history/op.ts';
import { ModelError } from './models/model.ts';

const operation = (process: number, f: string, input: unknown, output: unknown = input): readonly HistoryEvent[] => [
  { process, type: 'invoke', f, value: input },
  { process, type: 'ok', f, value: output },
];
const hint = /If null means that the response is unknown, add --nil-reads unknown/;

describe.each([
  ['register', operation(0, 'write', 1), operation(1, 'read', null), operation(1, 'read', null, 2)],
  ['etcd-cas', operation(0, 'write', 1), operation(1, 'read', null), operation(1, 'read', null, 2)],
  ['counter', operation(0, 'add', 1), operation(1, 'read', null), operation(1, 'read', null, 2)],
  [
    'multi-register',
    operation(0, 'txn', [['write', 'x', 1]]),
    operation(1, 'txn', [['read', 'x', null]]),
    operation(1, 'txn', [['read', 'x', 2]]),
  ],
])('a read of null after a write, as %s', (model, write, nilRead, wrongRead) => {
  test('is legal if null means that the result is unknown', () => {
    expect(checkHistory([...write, ...nilRead], { model, nilReads: 'unknown' }).kind).toBe('valid');
  });

  test('does not hide a violation by another read', () => {
    expect(checkHistory([...write, ...nilRead, ...wrongRead], { model, nilReads: 'unknown' }).kind).toBe('invalid');
  });
});

test('by default a null read means an empty register, and the verdict mentions the option', () => {
  const verdict = checkHistory([...operation(0, 'write', 1), ...operation(1, 'read', null)], { model: 'register' });
  expect(verdict).toMatchObject({ kind: 'invalid', evidence: expect.arrayContaining([expect.stringMatching(hint)]) });
  const known = { model: 'register', nilReads: 'value' } as const;
  const same = checkHistory([...operation(0, 'write', 1), ...operation(1, 'read', null)], known);
  expect(same.kind).toBe('invalid');
  expect(JSON.stringify(same)).not.toMatch(hint);
  const stale = [...operation(0, 'write', 1), ...operation(0, 'write', 2), ...operation(1, 'read', null, 1)];
  expect(JSON.stringify(checkHistory(stale, { model: 'register' }))).not.toMatch(hint);
});

test('in a transaction over several registers, only the null read is unknown', () => {
  const writes = operation(0, 'txn', [
    ['w', 'x', 1],
    ['w', 'y', 1],
  ]);
  const read = (y: number): readonly HistoryEvent[] =>
    operation(1, 'txn', [
      ['r', 'x', null],
      ['r', 'y', y],
    ]);
  const options = { model: 'multi-register', nilReads: 'unknown' } as const;
  expect(checkHistory([...writes, ...read(1)], options).kind).toBe('valid');
  expect(checkHistory([...writes, ...read(2)], options).kind).toBe('invalid');
});

test('Elle transactions read null as the initial state, so the option is rejected', () => {
  const events = operation(0, 'txn', [['r', 'x', null]]);
  expect(() => checkHistory(events, { nilReads: 'unknown' })).toThrow(ModelError);
  expect(checkHistory(events, { nilReads: 'value' }).kind).toBe('valid');
});
