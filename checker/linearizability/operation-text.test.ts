import { expect, test } from 'vitest';
import { operationText } from './operation-text.ts';

const read = { process: 4, node: 'n2', invokeIndex: 17, completeIndex: 21 };

test.each([
  ['with its time', 3_512_000_000, 3_520_000_000, ', 3.512 to 3.520 s'],
  ['without one, if the history has none', 17, 21, ''],
  ['without one, if the history numbers its steps', 4, 5, ''],
  ['without one, if the history has the time of day', 1.7e18, 1.7e18, ''],
])('an operation is formatted %s', (_how, invokeNs, completeNs, time) => {
  expect(operationText('read 3', { ...read, invokeNs, completeNs })).toBe(
    `read 3 by process 4 on n2 (position 17 to 21${time})`,
  );
});

test('an operation without a response shows its invocation time', () => {
  const open = { ...read, completeIndex: null, invokeNs: 3_512_000_000, completeNs: null };
  expect(operationText('write 3', open)).toBe('write 3 by process 4 on n2 (position 17, outcome unknown, 3.512 s)');
});
