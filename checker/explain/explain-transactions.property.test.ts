import { describe, expect, test } from 'vitest';
import { plantableAnomalies } from '../testing/planted-anomalies.ts';
import { randomTransactions } from '../testing/random-transactions.ts';
import { judgeTransactions } from '../transactions/judge-transactions.ts';
import type { TransactionQuestion } from '../transactions/transaction-question.ts';
import { anomalyPage } from './anomaly-page.ts';
import { explainTransactions } from './explain-transactions.ts';
import { minimalHistory } from './minimal-history.ts';
import { readBack } from './testing/read-back.ts';

const shape = { transactions: 300, processes: 5, operationsMax: 4, liveKeys: 3, writesPerKey: 20, crashPercent: 2 };

/** In register histories, these anomalies can be found only under assumptions that this test does not make. */
const needsAssumptions = ['G0', 'cyclic-versions'];

describe.each(['list-append', 'rw-register'] as const)('%s', (workload) => {
  const question: TransactionQuestion = {
    workload,
    consistency: 'strict-serializable',
    unwrittenReads: undefined,
    hasRealTime: true,
  };

  test.each(plantableAnomalies(workload))(
    'a planted %s shrinks to a few transactions that reproduce it on their own',
    (anomaly) => {
      const table = randomTransactions({ ...shape, seed: 11, workload, plant: [anomaly] });
      const verdict = judgeTransactions(table, question);
      // Some can be found only under assumptions that this test does not make.
      if (workload === 'rw-register' && needsAssumptions.includes(anomaly)) return;
      expect(verdict.kind).toBe('invalid');
      const explanation = explainTransactions(table, verdict, question, { now: () => 0 });
      expect(explanation).not.toBeNull();
      if (explanation === null) return;
      const { transactions, cycle } = explanation;
      expect(transactions.length).toBeLessThanOrEqual(6);
      const again = judgeTransactions(readBack(minimalHistory(transactions)), question);
      expect(again.kind).toBe('invalid');
      for (const { from, to, reason } of cycle) {
        expect([transactions[from]?.role, transactions[to]?.role]).toEqual(['blamed', 'blamed']);
        expect(reason).toMatch(/^T\d+ < T\d+, because /);
      }
      expect(anomalyPage(explanation)).toContain(`<h1>${explanation.anomaly}`);
    },
  );
});
