import type { BrokenInstance, ClockMode, CollectedNode, HarnessRecord, SystemAudit, SystemDrawing } from '#ports';
import { systemJson } from '#quorums';
import { auditDefined, definedTitle } from './definition/audit-defined.ts';
import type { PlannedDefinition } from './definition/planned-definition.ts';
import { type AuditedPaxosPlan, auditPaxos, paxosTitle } from './paxos/audit/audit-paxos.ts';
import { type DrawnRun, drawPaxosViolation } from './paxos/diagram/draw-violation.ts';
import { type GivenOption, paxosOptions, quorumOptions } from './paxos/plan/paxos-options.ts';
import type { PaxosPlan } from './paxos/plan/paxos-plan.ts';

/** The fields of a run's plan that concern its system. The built-in node's fields are at the top level of the plan. */
export type SystemPlan = Readonly<{
  system?: PlannedDefinition;
  scenario: string;
  environment: string;
  seed: number;
  nodes: readonly string[];
  nemesis: string;
  clock: ClockMode | null;
  schedule: AuditedPaxosPlan['schedule'];
}>;

/** The system's own audit of a run. `files` come from its nodes, and are compared with the harness's `record`. */
export async function auditRun(
  plan: SystemPlan,
  files: readonly CollectedNode[],
  record: HarnessRecord,
): Promise<SystemAudit> {
  if (plan.system === undefined) return auditPaxos(ofPaxos(plan), files, record);
  const audit = await auditDefined(plan.system, plan.nodes, files);
  return { ...audit, alarms: [...record.alarms, ...audit.alarms] };
}

/** A diagram of how the violation happened in the faulty instance; null if the system has none. */
export function drawViolation(
  plan: SystemPlan,
  files: readonly CollectedNode[],
  violation: Pick<BrokenInstance, 'instance' | 'sentence'>,
  run: DrawnRun,
): SystemDrawing | null {
  return plan.system === undefined ? drawPaxosViolation(ofPaxos(plan), files, violation, run) : null;
}

/** The system of a run and its setting in a few words. */
export function systemTitle(plan: SystemPlan): string {
  return plan.system === undefined ? paxosTitle(ofPaxos(plan)) : definedTitle(plan.system, plan.nodes.length);
}

/** The options of `run` that choose the system of a run and its setting. */
export function systemOptions(plan: SystemPlan): readonly GivenOption[] {
  const { system, nodes } = plan;
  if (system === undefined) return paxosOptions(ofPaxos(plan));
  return [
    ['system', system.source],
    ['nodes', system.isForeign === true ? null : nodes.length],
    ...Object.entries(system.set).map(([key, value]): GivenOption => ['set', `${key}=${value}`]),
    ['image', system.image],
  ];
}

/** A system-specific command that repeats the run; null if `run` repeats it. */
export function systemsCommand(
  plan: SystemPlan,
): Readonly<{ name: readonly string[]; given: readonly GivenOption[] }> | null {
  if (plan.system !== undefined || plan.scenario !== 'counterexample') return null;
  const { messages } = ofPaxos(plan);
  if (messages === null) return null;
  // `quorum break` derives the counterexample from the quorum system again, and runs the control too.
  const { system: quorums, onBrokenPick } = messages;
  return {
    name: ['quorum', 'break'],
    given: [
      ...(quorums.kind === 'cardinality'
        ? quorumOptions(quorums)
        : [['', JSON.stringify(systemJson(quorums))] as const]),
      ['run', true],
      ['on-broken-pick', onBrokenPick],
      ['environment', plan.environment],
      ['seed', plan.seed],
    ],
  };
}

function ofPaxos<Plan extends SystemPlan>(plan: Plan): Plan & PaxosPlan {
  return plan as Plan & PaxosPlan;
}
