import { expect, test } from 'vitest';
import { encodeCommand } from '#cluster-node';
import { RepetitionOracle } from './repetition-oracle.ts';

function attempt(sequence: number, acknowledged: number): string {
  return encodeCommand({ client: 'c', sequence, acknowledged, operation: { f: 'read', key: 'x' } });
}

test('a command may be chosen again but is executed once, even if its client acknowledges more in between', () => {
  const oracle = new RepetitionOracle(['n1', 'n2']);
  oracle.onApplied(0, 1, attempt(2, 1), false);
  oracle.onApplied(0, 2, attempt(3, 1), false);
  oracle.onApplied(0, 3, attempt(2, 2), true);
  for (const [place, sequence] of [2, 3].entries()) oracle.onApplied(1, place + 1, attempt(sequence, 1), false);
  expect(() => oracle.onApplied(1, 3, attempt(2, 2), false)).toThrow(
    'n2 executes ["c",2,2,"read","x"] in instance 3, which it had executed in instance 1',
  );
});

test('no-ops are not repetitions, and forgotten commands are not checked', () => {
  const oracle = new RepetitionOracle(['n1']);
  for (const instance of [1, 2]) expect(() => oracle.onApplied(0, instance, '', false)).not.toThrow();
  oracle.onApplied(0, 3, attempt(1, 1), false);
  oracle.forgetThrough(3);
  expect(() => oracle.onApplied(0, 4, attempt(1, 1), false)).not.toThrow();
  expect(() => oracle.onApplied(0, 5, attempt(1, 1), false)).toThrow('had executed in instance 4');
});
