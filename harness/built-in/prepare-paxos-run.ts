import { UsageError } from '#foundation';
import { quorumFamily } from '#quorums';
import { simNodesMax } from '#simulator';
import { type PaxosPlan, type PaxosRequest, planPaxos, quorumRunDefaults } from '#systems';
import { type AskedRun, type PlannedSystem, prepareRun } from '../plan/prepare-run.ts';
import { warmUpMs } from '../plan/run-plan.ts';
import { offeredWorkloads } from './offered-workloads.ts';
import type { PaxosRunPlan } from './paxos-run-plan.ts';

/** The options of `run` for the built-in node. */
export type AskedPaxosRun = AskedRun & Partial<PaxosRequest>;

/** The plan of a run of the built-in node. Pure: starts nothing. @throws UsageError for the first invalid option */
export function preparePaxosRun(scenario: string, asked: AskedPaxosRun): PaxosRunPlan {
  const combination = { name: scenario, description: '', options: { workload: scenario } };
  const plan = prepareRun(scenario, asked, planned, scenario.includes(',') ? [combination] : []);
  const workloads = plan.workload.split(',').length;
  const takesSnapshots = plan.scenario === 'long' && plan.environment !== 'sim';
  // A seed repeats a simulated run event by event, so that keeps its timing.
  const warmsUp = plan.environment !== 'sim' && plan.schedule.length > 0;
  if (plan.concurrency >= workloads) {
    return { ...plan, ...(takesSnapshots && { takesSnapshots }), ...(warmsUp && { warmUpMs }) };
  }
  throw new UsageError(`--concurrency ${plan.concurrency}: each of the ${workloads} workloads needs its own client.`);
}

function planned(given: Partial<AskedPaxosRun>): PlannedSystem<PaxosPlan> {
  const { nodes, own } = planPaxos(given);
  return {
    nodes,
    own,
    quorums: quorumFamily(own.quorums),
    changeableQuorums: own.quorums,
    quorumFaultDefaults: quorumRunDefaults,
    simulatedNodesMax: simNodesMax,
    ...(own.quorums.kind === 'zones' && { zones: own.quorums.zones }),
    workloads: offeredWorkloads(given.workload),
    canResend: true,
  };
}
