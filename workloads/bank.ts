import type { Generator } from '#ports';
import { type Intent } from './generator/each.ts';
import { onNodes } from './generator/on-nodes.ts';
import { onObjects } from './generator/on-objects.ts';
import { skewed } from './generator/skewed.ts';
import { untilOk } from './generator/until-ok.ts';

/** The accounts of every bank. */
export const bankAccounts: readonly string[] = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'];

/** The balance of an account before its first transfer. The node stores the difference, so that no account has to be opened. */
export const openingBalance = 10;

const amountMax = 5;
const finalAttemptsMax = 1000;

/** Jepsen's bank: transfers between two accounts, and reads of all accounts. The generator never ends. */
export function bankOps(): Generator {
  return onObjects({ type: 'bank', inUse: 1, opsEach: 5000 }, (_number, rng) => {
    if (rng.fraction() < 0.5) return { f: 'read', value: bankAccounts };
    const place = skewed(bankAccounts.length, rng);
    const other = (place + rng.int(1, bankAccounts.length - 1)) % bankAccounts.length;
    const [from, to] = rng.shuffled([bankAccounts[place], bankAccounts[other]]);
    return { f: 'transfer', value: { from, to, amount: rng.int(1, amountMax) } };
  });
}

/** A read of every bank through every node, repeated until it succeeds. The caller limits the time. */
export function bankFinalReads(keys: readonly string[], nodes: readonly string[]): Generator {
  const reads = keys.map((key): Intent => ({ f: 'read', key, value: bankAccounts, final: true }));
  return untilOk(finalAttemptsMax, onNodes(nodes, reads));
}
