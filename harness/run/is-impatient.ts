import type { RunPlan } from '../plan/run-plan.ts';

/**
 * Whether a process gives up early. In a defined system, the second client of each node does. Otherwise all clients of a
 * node that is cut off could wait for a write during the whole fault, and its stale reads would go unnoticed.
 */
export function isImpatient(process: number, { system, workload, concurrency, nodes }: RunPlan): boolean {
  return system !== undefined && workload === 'register' && Math.floor((process % concurrency) / nodes.length) === 1;
}
