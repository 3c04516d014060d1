import { expect, inject, test } from 'vitest';
import { type Choice, shuffled } from '../self-test/shuffled.ts';
import { explanationMistake, historyText, legalLevels, verdictMistake } from '../testing/isolation-laws.ts';
import { definedLevels, type Step, type TransactionHistory, writtenBy } from '../testing/legal-by-definition.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { tinyTransactions } from '../testing/tiny-transactions.ts';

const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const historyCount = 300 * inject('effort');

/** Writers get places of their own, by time or by chance. Readers may share one, and they and lost transactions may have none. */
function withStatedOrder(history: TransactionHistory, random: Choice): TransactionHistory {
  const { transactions } = history;
  const order = random(3) === 0 ? [...shuffled(transactions, random)] : transactions;
  const stated = transactions.map((one) => {
    const isReader = one.value.every(([f]) => f === 'r');
    if ((isReader || one.type !== 'ok') && random(3) === 0) return one;
    return { ...one, commit: isReader && random(2) === 0 ? random(order.length) : order.indexOf(one) };
  });
  return { ...history, transactions: stated };
}

/** Takes the own writes out of the reads. A sabotaged store leaves some in. */
function withDeferredWrites(history: TransactionHistory, random: Choice): TransactionHistory {
  const isSabotaged = random(4) === 0;
  const transactions = history.transactions.map((one) => {
    const value = one.value.map(([f, key, seen], at): Step => {
      const own = writtenBy(one.value.slice(0, at), key);
      if (f !== 'r' || seen === null || (isSabotaged && random(2) === 0)) return [f, key, seen];
      if (typeof seen === 'number') return [f, key, own.includes(seen) ? null : seen];
      return [f, key, seen.filter((element) => !own.includes(element))];
    });
    return { ...one, value };
  });
  return { ...history, transactions, deferredWrites: true };
}

test.each([
  { name: 'a stated order of commits', changes: [withStatedOrder] },
  { name: 'deferred writes', changes: [withDeferredWrites] },
  { name: 'both', changes: [withStatedOrder, withDeferredWrites] },
])('with $name, the verdict at each level agrees with brute force', ({ changes }) => {
  const counts = { legal: 0, illegal: 0 };
  for (let seed = firstSeed; seed < firstSeed + historyCount; seed++) {
    const random = randomNumbers(randomNumbers(seed)(2 ** 30));
    const history = changes.reduce((changed, change) => change(changed, random), tinyTransactions(seed));
    const levels = definedLevels(history.hasRealTime);
    const level = levels[random(levels.length)] ?? '';
    const legal = legalLevels(history);
    const mistake = verdictMistake(history, level, legal) ?? explanationMistake(history, level);
    expect(mistake, `TEST_SEED=${seed}, ${level}: ${historyText(history)}`).toBeNull();
    counts[legal.includes(level) ? 'legal' : 'illegal']++;
  }
  expect(Math.min(counts.legal, counts.illegal)).toBeGreaterThan(historyCount / 10);
});
