import { realpathSync } from 'node:fs';
import type { PaxosRunPlan } from '#cluster-node/system';
import { paxosTest, planPaxos, scenarioWorkloads } from '#cluster-node/system';
import type { DefinedRunPlan } from '#definitions';
import { UsageError } from '#foundation';
import type { RunPlan, TestedSystem } from '#harness/plan';
import { runFiles } from '#harness/run';
import type { RepeatableRun } from '#harness/search';
import { loadSystem } from './load-system.ts';
import { readRun } from './read-run.ts';

/**
 * The stored run in `directory`, if `command` works on its plan. Null: the built-in node has a more exact way.
 * @throws OperatingError RUN_UNREADABLE
 */
export function repeatableRun(directory: string, command: 'replay' | 'shrink'): RepeatableRun | null {
  const { files, plan } = readRun(runFiles(realpathSync(directory))); // a link such as `latest` may move
  if ('system' in plan) {
    let system: Promise<TestedSystem> | undefined;
    const { source } = (plan as DefinedRunPlan).system;
    const open = async (one: RunPlan) => {
      system ??= loadSystem(source);
      return (await system).open(one);
    };
    return { files, plan, open, resize: resizeDefined, isSupervised: plan.environment === 'sim' };
  }
  const { environment, workload, messages, isEdited } = plan as PaxosRunPlan;
  // No command line repeats a shrunk plan, so `replay` runs it again on real nodes.
  const isExact = command === 'replay' && (environment === 'sim' || isEdited !== true);
  if (isExact || messages !== null || scenarioWorkloads.has(workload)) return null;
  return { files, plan, open: async (one) => paxosTest(one as PaxosRunPlan), resize: resizePaxos, isSupervised: false };
}

/** Declared quorums and external containers fix the number of nodes. */
function resizeDefined(plan: RunPlan, count: number): RunPlan | null {
  const { quorums, isForeign } = (plan as DefinedRunPlan).system;
  return quorums !== undefined || isForeign === true ? null : { ...plan, nodes: plan.nodes.slice(0, count) };
}

/** The smaller cluster gets the usual quorums of its protocol. */
function resizePaxos(plan: RunPlan, count: number): PaxosRunPlan | null {
  const before = plan as PaxosRunPlan;
  if (before.quorums.kind !== 'cardinality' || before.unsafeQuorums) return null;
  try {
    const { nodes, own } = planPaxos({ nodes: String(count), protocol: before.protocol });
    return { ...before, nodes, quorums: own.quorums };
  } catch (error) {
    if (error instanceof UsageError) return null;
    throw error;
  }
}
