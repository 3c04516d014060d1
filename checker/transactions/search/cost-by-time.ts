import { none } from '../transaction-table.ts';
import type { Cost } from './choices.ts';
import type { FirstOrder, Hint } from './first-order.ts';
import { type OrderGraph, spacing } from './order-graph.ts';
import { type Problem, transactionAt } from './problem.ts';

/** Stale snapshots are common, but a commit before the start of its transaction is not. */
const commitWeight = 1000;

/** The cost of a move is how far it pulls a transaction before its start. */
export function costByTime(problem: Problem, graph: OrderGraph, { times }: FirstOrder, { call }: Hint): Cost {
  return (moved, goal) => {
    const time = times[Math.max(0, Math.ceil((graph.at[goal] ?? 0) / spacing))] ?? 0;
    let [any, commit] = [Number.MIN_SAFE_INTEGER, 0];
    for (const vertex of moved) {
      const t = transactionAt(problem, vertex);
      if (t === none) continue;
      const early = (call[vertex] ?? 0) - time;
      any = Math.max(any, early);
      if (vertex === t && problem.isWriter[t] === 1) commit = Math.max(commit, early);
    }
    return any + commitWeight * commit;
  };
}
