import { expect, test } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import { torture } from './index.ts';
import { expectValid } from './torture.ts';

const store = suiteFolder('ballotproof-vitest-');

const run = `bank --environment sim --nemesis none --time-limit 5 --store ${store} --seed 3`;

torture('a run of the correct node passes', run);

test('a run of a broken node fails, and reports the violation and how to reproduce it, even if a later run passes', async () => {
  // With so few operations, seed 3 shows the bug and seed 4 does not.
  const broken = expectValid(`run ${run} --mutant no-rollback --time-limit 1 --rate 40 --test-count 2`, {
    timeLimitMs: 60_000,
    signal: new AbortController().signal,
  });
  await expect(broken).rejects.toThrow(
    /^INVALID: .+(?:\n {14}.+)*\nPage: .+report\.html\nReproduce: npx ballotproof run .*--mutant no-rollback/,
  );
});

test('an invalid option fails with its error message', async () => {
  const wrong = expectValid('run regster', { timeLimitMs: 60_000, signal: new AbortController().signal });
  await expect(wrong).rejects.toThrow('unknown preset "regster"');
});

const write = { process: 0, f: 'write', value: 1 } as const;
const read = { process: 1, f: 'read' } as const;
const reading = (value: number | null) =>
  [
    { ...write, type: 'invoke' },
    { ...write, type: 'ok' },
    { ...read, type: 'invoke', value: null },
    { ...read, type: 'ok', value },
  ] as const;

test('object histories are linearizable, or the conflicting operations are named', () => {
  expect(reading(1)).toBeLinearizable('register');
  expect(reading(null)).not.toBeLinearizable('register');
  expect(() => expect(reading(null)).toBeLinearizable('register')).toThrow(
    /contradicts\s+write\s+1[\s\S]+\nReproduce: npx ballotproof check --model register \/dev\/stdin <<'END'\n\{.*"write"/,
  );
  expect(() => expect([]).toBeLinearizable('register')).toThrow('could not be checked');
});

const transaction = (process: number, type: 'invoke' | 'ok', ...value: unknown[]) => {
  return { process, type, f: 'txn', value } as const;
};

test('transactions are checked against a consistency model', () => {
  // each transaction reads a key before the other one writes it
  const skew = [
    transaction(0, 'invoke', ['r', 'x', null], ['append', 'y', 1]),
    transaction(1, 'invoke', ['r', 'y', null], ['append', 'x', 1]),
    transaction(0, 'ok', ['r', 'x', []], ['append', 'y', 1]),
    transaction(1, 'ok', ['r', 'y', []], ['append', 'x', 1]),
    transaction(2, 'invoke', ['r', 'x', null], ['r', 'y', null]),
    transaction(2, 'ok', ['r', 'x', [1]], ['r', 'y', [1]]),
  ];
  expect(skew).toSatisfyConsistency('snapshot-isolation');
  expect(skew).not.toSatisfyConsistency('serializable');
});
