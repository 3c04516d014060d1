import type { SystemProfile } from '#interfaces';
import { systemJson } from '#quorums';
import { auditPaxos, paxosTitle } from './audit/audit-paxos.ts';
import { workloadAliases } from './data-types.ts';
import { drawPaxosViolation } from './diagram/draw-violation.ts';
import { paxosOptions, quorumOptions } from './plan/paxos-options.ts';
import type { PaxosRunPlan } from './plan/paxos-run-plan.ts';
import { performScript } from './replay/play/perform-script.ts';
import { playScript } from './replay/play/play-script.ts';
import { paxosSimulation } from './simulated/paxos-simulation.ts';

/** What the plan of a run says about the built-in node. */
export function paxosProfile(plan: PaxosRunPlan): SystemProfile {
  const { messages, scenario, environment, seed } = plan;
  return {
    name: 'paxos',
    title: paxosTitle(plan),
    source: '',
    options: paxosOptions(plan),
    workloadAliases,
    promisesRecovery: true,
    limitErrors: ['list-full', 'answer-too-long'],
    audit: (files, record) => auditPaxos(plan, files, record),
    draw: (files, violation, run) => drawPaxosViolation(plan, files, violation, run),
    ...paxosSimulation,
    ...(messages !== null && {
      script: {
        operations: messages.operations.length,
        perform: (stage) => performScript(playScript(messages), stage),
      },
    }),
    // `quorum break` derives the counterexample from the quorum system again, and runs the control too.
    ...(messages !== null &&
      scenario === 'counterexample' && {
        command: {
          name: ['quorum', 'break'],
          given: [
            ...(messages.system.kind === 'cardinality'
              ? quorumOptions(messages.system)
              : [['', JSON.stringify(systemJson(messages.system))] as const]),
            ['run', true],
            ['on-broken-pick', messages.onBrokenPick],
            ['environment', environment],
            ['seed', seed],
          ],
        },
      }),
  };
}
