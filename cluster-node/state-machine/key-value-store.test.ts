import { describe, expect, test } from 'vitest';
import type { KeyValueOperation } from '../client-protocol.ts';
import { learnerRules } from '../protocol/learner-rules.ts';
import { asValue, type Value } from '../protocol/value.ts';
import { encodeCommand } from './command.ts';
import { dataBugs } from './data-bugs.ts';
import { dataRules } from './data-rules.ts';
import { KeyValueStore } from './key-value-store.ts';

let clients = 0;

/** A command of a new client. */
function command(operation: KeyValueOperation): Value {
  clients += 1;
  return encodeCommand({ client: `c${clients}`, sequence: 1, acknowledged: 0, operation });
}

function commandOf(client: string, sequence: number, acknowledged: number, value: number): Value {
  return encodeCommand({ client, sequence, acknowledged, operation: { f: 'write', key: 'x', value } });
}

const readX: KeyValueOperation = { f: 'read', key: 'x' };

describe('the key-value store', () => {
  test('reads null before the first write, then the value of the last write', () => {
    const store = new KeyValueStore();
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: null });
    store.apply(command({ f: 'write', key: 'x', value: 1 }));
    store.apply(command({ f: 'write', key: 'y', value: 2 }));
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: 1 });
  });

  test('with torn writes, a long string keeps the tail of the previous value', () => {
    const rules = { ...learnerRules, ...dataRules, ...dataBugs.get('torn-writes')?.rules };
    for (const [store, end] of [[new KeyValueStore(), 'b'] as const, [new KeyValueStore(rules), 'a'] as const]) {
      store.apply(command({ f: 'write', key: 'x', value: 'a'.repeat(600) }));
      store.apply(command({ f: 'write', key: 'x', value: 'b'.repeat(600) }));
      const value = 'b'.repeat(512) + end.repeat(88);
      expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value });
    }
  });

  test('changes a value by cas only if the expected one matches, and otherwise returns the actual one', () => {
    const store = new KeyValueStore();
    const cas = (from: number | null, to: number): KeyValueOperation => ({ f: 'cas', key: 'x', from, to });
    expect(store.apply(command(cas(null, 1))).outcome).toEqual({ kind: 'ok', value: 1 });
    expect(store.apply(command(cas(null, 2))).outcome).toEqual({ kind: 'rejected', reason: 'cas-mismatch', value: 1 });
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: 1 });
  });

  test('executes a command once, and gives a duplicate the same answer', () => {
    const store = new KeyValueStore();
    const first = commandOf('c', 1, 0, 1);
    expect(store.outcomeOf(first)).toBeNull();
    expect(store.apply(first)).toEqual({ outcome: { kind: 'ok', value: 1 }, isDuplicate: false });
    store.apply(command({ f: 'write', key: 'x', value: 9 }));
    expect(store.apply(first)).toEqual({ outcome: { kind: 'ok', value: 1 }, isDuplicate: true });
    expect(store.outcomeOf(first)).toEqual({ kind: 'ok', value: 1 });
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: 9 });
  });

  test('executes pipelined commands of one client in the order in which they were chosen', () => {
    const store = new KeyValueStore();
    expect(store.apply(commandOf('c', 8, 7, 8)).isDuplicate).toBe(false);
    expect(store.apply(commandOf('c', 7, 7, 7)).isDuplicate).toBe(false);
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: 7 });
  });

  test('does not execute an acknowledged command again', () => {
    const store = new KeyValueStore();
    store.apply(commandOf('c', 1, 0, 1));
    store.apply(commandOf('c', 2, 2, 2));
    expect(store.apply(commandOf('c', 1, 0, 1))).toMatchObject({ outcome: { kind: 'unavailable' }, isDuplicate: true });
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: 2 });
  });

  test.each([
    '',
    'x',
    '[]',
    '["c",1,0,"increment","x"]',
    '["c",1,0,"write","x",{}]',
    '["c",1,0,"write","x",1e999]',
    '["c",-1,0,"read","x"]',
  ])('rejects the invalid command %j without effect', (text) => {
    const store = new KeyValueStore();
    const before = store.digest();
    expect(store.apply(asValue(text))).toMatchObject({ outcome: { kind: 'rejected' }, isDuplicate: false });
    expect(store.digest()).toBe(before);
  });

  test('answers local reads without changing its state', () => {
    const store = new KeyValueStore();
    store.apply(command({ f: 'write', key: 'x', value: 1 }));
    const before = store.digest();
    expect(store.readLocally(command(readX))).toEqual({ kind: 'ok', value: 1 });
    expect(store.readLocally(command({ f: 'write', key: 'x', value: 2 }))).toBeNull();
    expect(store.digest()).toBe(before);
  });

  test('executes a transaction atomically, and once', () => {
    const store = new KeyValueStore();
    const micros = [
      ['append', 'x', 1],
      ['r', 'x', null],
    ] as const;
    const first = command({ f: 'txn', micros });
    const outcome = {
      kind: 'ok',
      value: [
        ['append', 'x', 1],
        ['r', 'x', [1]],
      ],
    };
    expect(store.apply(first)).toEqual({ outcome, isDuplicate: false });
    store.apply(command({ f: 'txn', micros: [['append', 'x', 2]] }));
    expect(store.apply(first)).toEqual({ outcome, isDuplicate: true });
    expect(store.apply(command({ f: 'txn', micros: [['r', 'x', null]] })).outcome).toEqual({
      kind: 'ok',
      value: [['r', 'x', [1, 2]]],
    });
  });

  test('keeps a list and a register with the same key separate', () => {
    const store = new KeyValueStore();
    store.apply(command({ f: 'txn', micros: [['append', 'x', 1]] }));
    expect(store.apply(command(readX)).outcome).toEqual({ kind: 'ok', value: null });
  });

  test('answers local reads of lists, but no local appends', () => {
    const store = new KeyValueStore();
    store.apply(command({ f: 'txn', micros: [['append', 'x', 1]] }));
    const before = store.digest();
    expect(store.readLocally(command({ f: 'txn', micros: [['r', 'x', null]] }))).toEqual({
      kind: 'ok',
      value: [['r', 'x', [1]]],
    });
    const appending = command({
      f: 'txn',
      micros: [
        ['r', 'x', null],
        ['append', 'x', 2],
      ],
    });
    expect(store.readLocally(appending)).toBeNull();
    expect(store.digest()).toBe(before);
  });

  test('includes lists in the digest', () => {
    const [one, other] = [1, 2].map((element) => {
      const store = new KeyValueStore();
      store.apply(
        encodeCommand({
          client: 'c',
          sequence: 1,
          acknowledged: 0,
          operation: { f: 'txn', micros: [['append', 'x', element]] },
        }),
      );
      store.apply(encodeCommand({ client: 'c', sequence: 2, acknowledged: 2, operation: readX }));
      return store.digest();
    });
    expect(one).not.toBe(other);
  });

  test('includes data and sessions in the digest', () => {
    const [one, same, otherData, otherSessions] = Array.from({ length: 4 }, () => new KeyValueStore());
    one?.apply(commandOf('c', 1, 0, 1));
    same?.apply(commandOf('c', 1, 0, 1));
    otherData?.apply(commandOf('c', 1, 0, 2));
    otherSessions?.apply(commandOf('d', 1, 0, 1));
    expect(one?.digest()).toBe(same?.digest());
    expect(new Set([one, otherData, otherSessions].map((store) => store?.digest())).size).toBe(3);
  });
});
