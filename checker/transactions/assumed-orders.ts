import { EdgeList } from './edge-list.ts';
import type { Effort } from './effort.ts';
import { externalOperations } from './register-versions.ts';
import type { TransactionTable } from './transaction-table.ts';
import type { RegisterAssumptions } from './version-order.ts';
import { keyRealTimeOrder, keySessionOrder } from './version-sources.ts';

/** By an assumption of the user, the transaction `first` wrote `key` before the transaction `second`. */
export type AssumedOrder = Readonly<{ key: string | number; first: number; second: number }>;

/**
 * The orders of writes that follow from the assumptions about registers. `writesFollowReads` adds none, because at every level a transaction
 * commits after those that it read from.
 * @throws LimitReached
 */
export function assumedOrders(
  table: TransactionTable,
  { sequentialKeys, linearizableKeys }: RegisterAssumptions,
  effort: Effort,
): readonly AssumedOrder[] {
  if (!sequentialKeys && !linearizableKeys) return [];
  const edges = new EdgeList(effort);
  const external = externalOperations(table);
  if (sequentialKeys) keySessionOrder(table, external, edges);
  if (linearizableKeys) keyRealTimeOrder(table, external, edges);
  effort.reserve(bytesPerOrder * edges.size);
  const orders: AssumedOrder[] = [];
  for (let edge = 0; edge < edges.size; edge++) {
    const [earlier = -1, later = -1] = [table.writer[edges.from[edge] ?? 0], table.writer[edges.to[edge] ?? 0]];
    const [key, first, second] = [
      table.keys[table.key[earlier] ?? 0],
      table.transaction[earlier],
      table.transaction[later],
    ];
    if (key !== undefined && first !== undefined && second !== undefined) orders.push({ key, first, second });
  }
  return orders;
}

const bytesPerOrder = 64;
