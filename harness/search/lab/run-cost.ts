import type { RunPlan } from '#harness/plan';
import { readResults } from '#harness/report';
import { type RunFiles, readSimulationRecord } from '#harness/stored';
import { policy } from '#nemesis';

/**
 * What a run has cost, in system calls: as a whole, after the first start of its nodes, and for one start of a node. `nodeIntervals`: its
 * length in intervals, times its nodes.
 */
export type RunCost = Readonly<Record<'whole' | 'workCost' | 'nodeStartCost' | 'nodeIntervals', number>>;

/** `restarts`: of nodes, after their first start. `lastNs`: the end of the history. */
export function runCost(
  files: RunFiles,
  plan: RunPlan,
  { restarts, lastNs }: Readonly<Record<'restarts' | 'lastNs', number>>,
): RunCost {
  const { start, nodeStart } = policy.cost;
  const nodeStartCost =
    Math.floor((readSimulationRecord(files)?.startBytes ?? 0) / nodeStart.stepBytes) * nodeStart.perStep;
  const workCost = simulationCost(files) - start + restarts * nodeStartCost;
  const nodeIntervals = (plan.nodes.length * lastNs) / 1e6 / plan.nemesisIntervalMs;
  return { whole: start + plan.nodes.length * nodeStartCost + workCost, workCost, nodeStartCost, nodeIntervals };
}

/** It grows with the CPU time of a judged simulation, but is the same on every machine. Null: the run did not start. */
export function simulationCost(files: RunFiles | null): number {
  if (files === null) return policy.cost.start;
  return policy.cost.start + (readSimulationRecord(files)?.calls ?? 0) + policy.cost.operation * operationCount(files);
}

/** The operations in the history of a judged run, with its warm-up and its final reads. */
export function operationCount(files: RunFiles): number {
  return readResults(files).facts.ops.invoked;
}
