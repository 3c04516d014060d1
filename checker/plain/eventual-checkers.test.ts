import { expect, test } from 'vitest';
import type { Operation } from '../history/operation.ts';
import { pairOps } from '../history/pair-ops.ts';
import { stableLatencies } from '../statistics/stable-latencies.ts';
import { historyOf } from '../testing/history-of.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { checkEcho } from './check-echo.ts';
import { checkFinalSums } from './check-final-sums.ts';

/** Process 9 makes the final reads. Line i is at i ms. */
function operationsOf(text: string): readonly Operation[] {
  return pairOps(historyOf(text).map((op) => (op.process === 9 ? { ...op, final: true } : op)));
}

const adds = `1 invoke add 10
  1 ok add 10
  1 invoke add 100
  1 fail add 100
  2 invoke add 3
  2 info add 3
  3 invoke add -5
  3 info add -5
  1 invoke read
  1 ok read 77`;

test('a final read of a counter has the acknowledged adds, and any selection of the unknown ones', () => {
  const isValid = (sum: number): boolean =>
    checkFinalSums(operationsOf(`${adds}\n9 invoke read\n9 ok read ${sum}`)).kind === 'valid';
  expect(Array.from({ length: 150 }, (_, at) => at - 20).filter(isValid)).toEqual([5, 8, 10, 13]);
});

test('final sums agree with a test of every selection, also among thousands of other adds', () => {
  const pick = randomNumbers(1);
  for (let round = 0; round < 50; round++) {
    const changes = Array.from({ length: 6 }, () => [['ok', 'fail', 'info'][pick(3)], pick(9) - 4] as const);
    for (let fresh = 100; round === 0 && fresh < 2200; fresh++) changes.push(['ok', fresh], ['ok', -fresh]);
    let sums = [0];
    for (const [type, amount] of changes)
      sums = [...(type === 'ok' ? [] : sums), ...(type === 'fail' ? [] : sums.map((sum) => sum + amount))];
    const lines = changes.map(
      ([type, amount], at) => `${10 + at} invoke add ${amount}\n${10 + at} ${type} add ${amount}`,
    );
    const added = operationsOf(lines.join('\n'));
    for (let sum = -12; sum <= 12; sum++) {
      const { kind } = checkFinalSums([...added, ...operationsOf(`9 invoke read\n9 ok read ${sum}`)]);
      expect(kind, `round ${round}, sum ${sum}`).toBe(sums.includes(sum) ? 'valid' : 'invalid');
    }
  }
});

test('a counter without a final read is unknown', () => {
  expect(checkFinalSums(operationsOf(adds)).kind).toBe('unknown');
});

test('an echo without an answer is wrong unless it is excused', () => {
  const operations = operationsOf('1 invoke echo "a"\n1 ok echo "a"\n1 invoke echo "b"\n1 info echo "b"');
  expect(checkEcho(operations, () => false).kind).toBe('invalid');
  expect(checkEcho(operations, () => true).kind).toBe('valid');
  expect(checkEcho(operations.slice(1), () => true).kind).toBe('unknown');
});

test('an element is stable after the last read that missed it, and a lost one never is', () => {
  const operations = operationsOf(`1 invoke add 1
    1 ok add 1
    1 invoke add 2
    1 ok add 2
    1 invoke add 3
    1 ok add 3
    2 invoke read
    2 ok read [1,2]
    3 invoke read
    3 ok read [1]
    9 invoke read
    9 ok read [1,2]`);
  expect(stableLatencies(operations)).toEqual([0, 5]);
});
