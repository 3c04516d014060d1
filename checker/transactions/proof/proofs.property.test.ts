import { expect, test } from 'vitest';
import { isLegalByDefinition } from '../../testing/legal-by-definition.ts';
import { tinyTransactions } from '../../testing/tiny-transactions.ts';
import { isolationLevels } from '../isolation-levels.ts';
import { refute } from './refute.ts';
import { replayOrder } from './replay-order.ts';

// The search gives the verifiers only right answers. Here they get wrong ones too: every order of an illegal history, and legal histories to refute.

const histories = Array.from({ length: 600 }, (_, seed) => ({ seed, ...tinyTransactions(seed) })).filter(
  (history) =>
    history.hasRealTime &&
    history.transactions.length <= 5 &&
    history.transactions.every(({ type }) => type === 'ok') &&
    isLegalByDefinition(history, 'monotonic-atomic-view') &&
    isLegalByDefinition(history, 'strong-session-read-committed'),
);

function ordersOf(rows: readonly number[]): readonly (readonly number[])[] {
  return rows.length === 0
    ? [[]]
    : rows.flatMap((first) => ordersOf(rows.filter((row) => row !== first)).map((rest) => [first, ...rest]));
}

const levels = isolationLevels(true).filter(({ view }) => view !== 'committed' && view !== 'monotonic');

test.each(levels)('$name: a history has an order that the replay accepts, or else a refutation', (level) => {
  const answers = new Set<boolean>();
  for (const history of histories) {
    const isLegal = isLegalByDefinition(history, level.name === 'causal-cerone' ? 'causal' : level.name);
    const transactions = history.transactions.map((one) => ({ ...one, isOnLists: history.model === 'list-append' }));
    const hasOrder = ordersOf([...transactions.keys()]).some(
      (order) => replayOrder(transactions, order, level, [], () => {}) === null,
    );
    const isRefuted = refute(transactions, level, [], () => {}) !== null;
    expect({ hasOrder, isRefuted }, `seed ${history.seed}`).toEqual({ hasOrder: isLegal, isRefuted: !isLegal });
    answers.add(isLegal);
  }
  expect(answers.size).toBe(2);
});
