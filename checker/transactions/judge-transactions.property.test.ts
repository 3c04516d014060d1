import { expect, test } from 'vitest';
import { isExplainedByTrial, type TrialLevel } from '../testing/explained-by-trial.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { tinyTransactions } from '../testing/tiny-transactions.ts';
import { judgeTransactions } from './judge-transactions.ts';
import { tableOfTransactions } from './table-of-transactions.ts';
import { transactionTable } from './transaction-table.ts';

/** Models that `isExplainedByTrial` decides exactly. */
const levels: Readonly<Record<string, TrialLevel>> = {
  serializable: { isolation: 'serializable', order: 'none' },
  'strong-session-serializable': { isolation: 'serializable', order: 'process' },
  'strict-serializable': { isolation: 'serializable', order: 'realtime' },
  'snapshot-isolation': { isolation: 'snapshot', order: 'none' },
  'strong-session-snapshot-isolation': { isolation: 'snapshot', order: 'process' },
  'strong-snapshot-isolation': { isolation: 'snapshot', order: 'realtime' },
};
const seeds = 2000;

test.each(['strict-serializable', 'strong-snapshot-isolation'])(
  'real-time versions: no history that satisfies %s is reported invalid, and no satisfied model is ruled out',
  (consistency) => {
    const counts = { right: 0, convicted: 0, missed: 0 };
    for (let seed = 0; seed < seeds; seed++) {
      const random = randomNumbers(seed);
      const rows = tinyTransactions(random, 'rw-register', random(2) === 0);
      const table = tableOfTransactions(rows);
      const transactions = transactionTable(table, 'rw-register');
      const keeps = (model: string): boolean => {
        const level = levels[model];
        return level !== undefined && isExplainedByTrial(transactions, level);
      };
      const question = { workload: 'rw-register', consistency, unwrittenReads: undefined, hasRealTime: true } as const;
      const { kind, details } = judgeTransactions(table, question);
      const { not, alsoNot, anomalyTypes } = details as Record<'not' | 'alsoNot' | 'anomalyTypes', readonly string[]>;
      const isRight = keeps(consistency);
      if (isRight) counts.right++;
      else if (kind === 'invalid') counts.convicted++;
      else counts.missed++;
      const falselyRuledOut = [...not, ...alsoNot].filter(keeps);
      if ((isRight && kind === 'invalid') || falselyRuledOut.length > 0)
        expect({ seed, anomalyTypes, falselyRuledOut, rows }).toBeNull();
    }
    expect(counts.right).toBeGreaterThan(seeds / 10);
    expect(counts.missed).toBeLessThan(counts.convicted / 10);
  },
);
