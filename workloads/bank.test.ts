import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { bankAccounts, bankOps } from './bank.ts';
import { drive } from './testing/drive.ts';

test('half of the ops read all accounts, and the others move money between two of them', () => {
  const ops = drive(bankOps(), {
    processes: 4,
    rng: seededRng(5),
    opTimeNs: 5e6,
    opsMax: 1000,
    outcome: () => ({ type: 'ok', value: null }),
  });
  const { read = [], transfer = [] } = Object.groupBy(ops, ({ f }) => f);
  expect(read.length / 1000).toBeCloseTo(0.5, 1);
  expect(read.every(({ value }) => value === bankAccounts)).toBe(true);
  const net = new Map(bankAccounts.map((account) => [account, 0]));
  for (const { value } of transfer) {
    const { from, to, amount } = value as Readonly<{ from: string; to: string; amount: number }>;
    expect(from).not.toBe(to);
    net.set(from, (net.get(from) ?? 0) - amount);
    net.set(to, (net.get(to) ?? 0) + amount);
  }
  // every account also receives money; otherwise most transfers would be refused
  expect(Math.max(...[...net.values()].map(Math.abs))).toBeLessThan(150);
});
