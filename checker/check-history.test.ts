import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import type { HistoryEvent } from './history/op.ts';
import { defineModel } from './models/define-model.ts';
import { ModelError } from './models/model.ts';

const write = (process: number, value: number): HistoryEvent[] => [
  { process, type: 'invoke', f: 'write', value },
  { process, type: 'ok', f: 'write', value },
];
const read = (process: number, value: number): HistoryEvent[] => [
  { process, type: 'invoke', f: 'read', value: null },
  { process, type: 'ok', f: 'read', value },
];

test('a list of events is checked in list order', () => {
  expect(checkHistory([...write(0, 1), ...write(0, 2), ...read(1, 2)]).kind).toBe('valid');
  expect(checkHistory([...write(0, 1), ...read(1, 2), ...write(0, 2)]).kind).toBe('invalid');
});

/** A custom counter with the same name as a built-in model. The built-in model must not replace it. */
const presses = defineModel<{ count: number }, string, unknown>({
  name: 'bank',
  initial: { count: 0 },
  parse: ({ f, output }) => ({ input: f, output }),
  step: ({ count }, f, output) =>
    f === 'press' ? { count: count + 1 } : output === undefined || output === count ? { count } : null,
});
const press: HistoryEvent[] = [
  { process: 0, type: 'invoke', f: 'press', value: null },
  { process: 0, type: 'ok', f: 'press', value: null },
];

test('a history is checked against a custom model, and a violation is explained', () => {
  expect(checkHistory([...press, ...press, ...read(1, 2)], { model: presses })).toMatchObject({
    kind: 'valid',
    model: 'bank',
  });
  expect(checkHistory([...press, ...press, ...read(1, 3)], { model: presses, explain: true })).toMatchObject({
    kind: 'invalid',
    explanations: [{ kind: 'linearizability', model: 'bank' }],
  });
});

test('options that do not apply to the model are rejected', () => {
  const events = [...press, ...read(1, 1)];
  expect(() => checkHistory(events, { model: presses, initial: { 0: 1 } })).toThrow(ModelError);
  expect(() => checkHistory(events, { model: presses, consistency: 'serializable' })).toThrow(ModelError);
  expect(() => checkHistory(events, { model: presses, hasRealTime: false })).toThrow(ModelError);
  expect(() => checkHistory(events, { model: presses, linearizableKeys: true })).toThrow(ModelError);
});

test('a model always rejects a history with a ModelError', () => {
  const notATransaction = [...write(0, 1)];
  expect(() => checkHistory(notATransaction, { model: 'list-append' })).toThrow(ModelError);
  const transaction: HistoryEvent[] = [
    { process: 0, type: 'invoke', f: 'txn', value: [['append', 'x', 1]] },
    { process: 0, type: 'ok', f: 'txn', value: [['append', 'x', 1]] },
  ];
  expect(() => checkHistory(transaction, { consistency: 'serialisable' })).toThrow(ModelError);
});
