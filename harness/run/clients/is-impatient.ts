import type { RunPlan } from '#harness/plan';
import { clientNodes } from '#nemesis';

/**
 * Whether a process gives up early. If the plan says so, the second client of each node does. Otherwise all clients of a
 * node that is cut off could wait for a write during the whole fault, and its stale reads would go unnoticed.
 */
export function isImpatient(process: number, plan: RunPlan): boolean {
  const { hasImpatientClients = false, workload, concurrency } = plan;
  const nodes = clientNodes(plan);
  return hasImpatientClients && workload === 'register' && Math.floor((process % concurrency) / nodes.length) === 1;
}
