import type { OperationTable } from '../history/operation-table.ts';
import { Budget, type BudgetOptions } from '../linearizability/budget.ts';
import { partitions } from '../linearizability/partitions.ts';
import { registerCalls, registerColumns } from '../linearizability/register/register-calls.ts';
import { plainReference } from './plain-reference.ts';

/** Checks registers key by key using only the `plainReference` search. Meant only as a baseline for benchmarks. */
export function checkRegistersPlainly(table: OperationTable, options: BudgetOptions): 'valid' | 'invalid' | 'unknown' {
  const columns = registerColumns(table);
  const budget = new Budget(options);
  let isUnknown = false;
  for (const { rows } of partitions(table)) {
    const { kind } = plainReference.decide(registerCalls(columns, rows), budget);
    if (kind === 'not-linearizable') return 'invalid';
    if (kind !== 'linearizable') isUnknown = true;
  }
  return isUnknown ? 'unknown' : 'valid';
}
