import { readQuorumSystem } from '#definitions';
import { type PlannedTest, type TestedSystem, traitsOf } from '#harness/plan';
import type { Capability } from '#interfaces';
import { quorumFamily } from '#quorums';
import { defaultsFor, offeredWorkloads, workloadAliases } from './data-types.ts';
import { paxosProfile } from './paxos-profile.ts';
import { paxosSystem } from './paxos-system.ts';
import type { PaxosPlan } from './plan/paxos-plan.ts';
import { type PaxosRequest, paxosRunOptions } from './plan/paxos-request.ts';
import type { PaxosRunPlan } from './plan/paxos-run-plan.ts';
import { planChange } from './plan/plan-change.ts';
import { planPaxos } from './plan/plan-paxos.ts';

const can: ReadonlySet<Capability> = new Set([
  'process',
  'container',
  'simulation',
  'leader',
  'rounds',
  'quorums',
  'known-quorums',
  'quorum-change',
  'clock',
  'deduplication',
  'data',
  'persistence',
  'disks',
  'calls',
  'bad-links',
  'link-delay',
]);

/** The built-in node: a system like any other, with more capabilities. */
export const paxos: TestedSystem<PaxosRequest, PaxosPlan> = {
  name: 'paxos',
  options: paxosRunOptions,
  presets: [],
  // These hold little, or can block for ever.
  hunt: { without: ['single-set', 'single-queue', 'single-lock'] },
  runsIn: () => true,
  plan: ({ quorums, changeTo, ...given }, preset) => {
    const { own, ...cluster } = planPaxos({
      ...given,
      quorums: typeof quorums === 'string' ? readQuorumSystem(quorums) : quorums,
    });
    const isSimulated = traitsOf(given.environment).isVirtual;
    const change = changeTo === undefined ? null : planChange(changeTo, { ...given, ...cluster, quorums: own.quorums });
    return {
      name: 'paxos',
      ...cluster,
      can,
      ...(change !== null && { changeTarget: change }),
      own: {
        ...own,
        ...(change !== null && { changeTo: change.to }),
        ...(preset === 'long' && !isSimulated && { takesSnapshots: true }),
      },
      quorums: quorumFamily(own.quorums),
      changeableQuorums: own.quorums,
      ...(own.quorums.kind === 'zones' && { zones: own.quorums.zones }),
      workloads: offeredWorkloads(),
      noClientAdvice: () => 'Choose another system with --system; "ballotproof systems" lists their workloads.',
      workloadAliases,
      hasOneClockMode: true,
      defaults: { ...defaultsFor(given.workload), ...(change !== null && { nemesis: 'quorum-change' }) },
    };
  },
  open: paxosTest,
};

/** The built-in nodes that a plan specifies. If it has a schedule of messages, only the schedule starts rounds. */
export function paxosTest(plan: PaxosRunPlan): PlannedTest {
  const system = paxosSystem(plan, { roundsBy: plan.messages === null ? 'timeouts' : 'request' });
  return { plan, system, profile: paxosProfile(plan) };
}
