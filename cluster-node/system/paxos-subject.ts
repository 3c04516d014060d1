import { UsageError } from '#foundation';
import { limit } from '#harness/judge';
import type { TestedSystem } from '#harness/plan';
import type { QuorumSubject, SubjectOptions } from '#rollout';
import type { PaxosRunPlan } from './plan/paxos-run-plan.ts';
import { planQuorums } from './plan/plan-quorums.ts';

/** What the built-in node does with its quorums, and how it gets new ones. */
export const paxosQuorums: Pick<QuorumSubject, 'model' | 'whyNotGiven' | 'changeMethod'> = {
  model: { rounds: 'owned', settable: 'sizes', catchesUp: true },
  whyNotGiven: () => null,
  changeMethod: 'log',
};

/** The built-in node under `quorum certify` and `quorum measure`. `tested` has its simulator. @throws UsageError */
export function paxosSubject(tested: TestedSystem, { set, image }: SubjectOptions): QuorumSubject {
  for (const [flag, value] of Object.entries({ set, image }))
    if (value !== undefined) throw new UsageError(`--${flag} needs --system with a definition.`);
  return {
    ...paxosQuorums,
    tested,
    system: tested.name,
    isBuiltIn: true,
    nodesWords: 'the built-in nodes',
    limits: [limit('your own implementation', 'declare its quorums in its definition, and give that with --system')],
    workload: 'register',
    logsVotes: true,
    hasOwnSimulator: true,
    set: [],
    addedSettings: [],
    settings: {},
    // By default, a coordinator stops before it chooses a second value.
    controlFlags: ['--on-broken-pick', 'choose'],
    whyUnchangeable: () => null,
    quorumsOf: (plan) => (plan as PaxosRunPlan).quorums,
    withQuorums: (plan, quorums): PaxosRunPlan => ({ ...(plan as PaxosRunPlan), ...planQuorums({ quorums }) }),
  };
}
