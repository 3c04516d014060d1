import { describe, expect, test } from 'vitest';
import { ModelError } from '../models/model.ts';
import { tinyTransactions } from '../testing/tiny-transactions.ts';
import type { VerdictKind } from '../verdict.ts';
import { anomaliesForbiddenBy, consistencyModels, modelsImpliedBy } from './consistency-models.ts';
import { judgeTransactions } from './judge-transactions.ts';
import { type TransactionRow, tableOfTransactions } from './table-of-transactions.ts';
import type { TransactionWorkload } from './transaction-table.ts';

const seeds = 30;
const implies = (model: string, weaker: string): boolean => modelsImpliedBy(model).has(weaker);
const implications = consistencyModels.flatMap((model) =>
  [...modelsImpliedBy(model)].map((weaker) => ({ model, weaker })),
);

/** With times, the order of a process counts for these models. For the others, each transaction stands alone. */
const ordersProcesses = (model: string): boolean =>
  model === 'causal' || model === 'causal-cerone' || implies(model, 'strong-session-snapshot-isolation');
/** Without times, read committed is that of Biswas & Enea. With times it is Adya's, and theirs is called monotonic atomic view. */
const isAdyasReadCommitted = (model: string): boolean =>
  implies(model, 'read-committed') && !implies(model, 'monotonic-atomic-view');

describe.each(['rw-register', 'list-append'] as const)('%s', (workload) => {
  test('a history that breaks a model breaks each model that implies it, and also when it gets times', () => {
    const broken = new Set<string>();
    for (let seed = 0; seed < seeds; seed++) {
      const drawn = tinyTransactions(2 * seed + (workload === 'list-append' ? 0 : 1)).transactions;
      const hasSessions = seed % 2 === 0;
      const rows = hasSessions ? drawn : drawn.map((row, process) => ({ ...row, process }));
      const [untimed, timed] = [verdicts(rows, workload, false), verdicts(rows, workload, true)];
      const wrong: string[] = [];
      for (const { model, weaker } of implications) {
        const isComparable = !hasSessions || ordersProcesses(model) || !ordersProcesses(weaker);
        if (untimed.get(weaker) === 'invalid' && (untimed.get(model) ?? 'invalid') !== 'invalid')
          wrong.push(`without times, it breaks ${weaker} and not ${model}`);
        if (isComparable && timed.get(weaker) === 'invalid' && (timed.get(model) ?? 'invalid') !== 'invalid')
          wrong.push(`with times, it breaks ${weaker} and not ${model}`);
      }
      for (const [model, kind] of untimed) {
        if (kind !== 'invalid' || (hasSessions && !ordersProcesses(model))) continue;
        const also = isAdyasReadCommitted(model) ? [model, 'monotonic-atomic-view'] : [model];
        if (!also.some((one) => timed.get(one) === 'invalid')) wrong.push(`it breaks ${model} only without times`);
      }
      for (const [model, kind] of timed) if (kind === 'invalid') broken.add(model);
      expect(wrong, `seed ${seed}: ${JSON.stringify(rows)}`).toEqual([]);
    }
    expect([...broken]).toEqual(expect.arrayContaining(decidable.filter((model) => implies(model, 'read-committed'))));
  });
});

/** The others are always unknown. */
const decidable = consistencyModels.filter((model) => model === 'causal' || anomaliesForbiddenBy([model]).size > 0);

/** The verdict under each model that can be checked. */
function verdicts(
  rows: readonly TransactionRow[],
  workload: TransactionWorkload,
  hasRealTime: boolean,
): ReadonlyMap<string, VerdictKind> {
  const table = tableOfTransactions(rows);
  const kinds = new Map<string, VerdictKind>();
  for (const consistency of decidable) {
    try {
      kinds.set(
        consistency,
        judgeTransactions(table, { workload, consistency, unwrittenReads: undefined, hasRealTime }).kind,
      );
    } catch (error) {
      if (hasRealTime || !(error instanceof ModelError)) throw error;
    }
  }
  return kinds;
}
