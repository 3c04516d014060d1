import { type Operation, plantWrongTotal } from '#checker';
import { isObject } from '#foundation';
import type { Generator } from '#interfaces';
import { onObjects } from './generator/on-objects.ts';
import { skewed } from './generator/skewed.ts';
import type { EarlierWrites } from './kept-state.ts';
import { read, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** The accounts of every bank. */
export const bankAccounts: readonly string[] = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

/** The balance of an account before its first transfer. No operation opens an account: a client gives this balance to one that does not exist yet. */
export const openingBalance = 10;

const amountMax = 5;

export const bank: Workload = {
  name: 'bank',
  description: 'transfers between accounts; the total never changes, and no account goes below zero',
  operations: { transfer: { ...updateAndReturn, isValueOptional: true }, read },
  generator: ({ keepsState }) => bankOps(keepsState),
  hasReads: true,
  hasIndependentOps: true,
  finalReads: (keys) => keys.map((key) => ({ f: 'read', key, value: bankAccounts })),
  // A bank that forgets its transfers still has the right total.
  kept: {
    kind: 'retired',
    rewrite: (key) => ({ key }),
    needsFinalRead: true,
    isBlank: (balances) => isObject(balances) && Object.values(balances).every((each) => each === openingBalance),
    lacks: lostTransfer,
  },
  check: { model: 'bank', initial: Object.fromEntries(bankAccounts.map((account) => [account, openingBalance])) },
  plantings: { 'wrong total': plantWrongTotal },
};

/** Jepsen's bank: transfers between two accounts, and reads of all accounts. The generator never ends. */
export function bankOps(hasSpare: boolean = false): Generator {
  return onObjects({ type: 'bank', inUse: hasSpare ? 2 : 1, hasSpare, opsEach: 5000 }, (_number, rng) => {
    if (rng.fraction() < 0.5) return { f: 'read', value: bankAccounts };
    const place = skewed(bankAccounts.length, rng);
    const other = (place + rng.int(1, bankAccounts.length - 1)) % bankAccounts.length;
    const [from, to] = rng.shuffled([bankAccounts[place], bankAccounts[other]]);
    return { f: 'transfer', value: { from, to, amount: rng.int(1, amountMax) } };
  });
}

/** Names an account whose balance is outside the range that the transfers allow. */
function lostTransfer(balances: unknown, { certain, possible }: EarlierWrites): string | null {
  const sum = (transfers: readonly Operation[], side: 'from' | 'to', account: string): number =>
    transfers.reduce(
      (all, { input }) => all + (isObject(input) && input[side] === account ? Number(input['amount']) : 0),
      0,
    );
  const wrong = bankAccounts.find((account) => {
    const balance = isObject(balances) ? Number(balances[account]) : Number.NaN;
    const expected = openingBalance + sum(certain, 'to', account) - sum(certain, 'from', account);
    return balance < expected - sum(possible, 'from', account) || balance > expected + sum(possible, 'to', account);
  });
  return wrong === undefined ? null : `a transfer of the account ${wrong}`;
}
