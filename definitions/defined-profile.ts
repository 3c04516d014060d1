import { SupervisedEnvironment } from '#harness/cluster';
import type { GivenOption, SystemProfile } from '#interfaces';
import { plannedWords, votingNodes } from '#nemesis';
import { usualAliases } from '#workloads';
import { setUpProfile } from './antithesis/set-up-profile.ts';
import { type AuditedPlan, auditDefined, definedTitle } from './audit/audit-defined.ts';
import { alarmTest } from './audit/audit-logs.ts';
import { quorumsArgument, quorumsOfRun } from './quorums/declared-quorums.ts';
import { withClockWaits } from './with-clock-waits.ts';

/** What the plan of a run says about its definition. `customWorkloads` is called only if the run uses one. */
export function definedProfile(
  plan: AuditedPlan,
  customWorkloads: NonNullable<SystemProfile['customWorkloads']>,
  controller?: URL,
): SystemProfile {
  const { system } = plan;
  const { name, source, set, image, isForeign = false, failStatuses = [], promisesRecovery = false } = system;
  const [quorums = null, ...later] = quorumsOfRun(system);
  const changeTo = later.at(-1) ?? null;
  const profile: SystemProfile = {
    name,
    title: definedTitle(plan),
    source,
    hidesClocks: true,
    simulation: async () => new SupervisedEnvironment(),
    ...(controller !== undefined && { controller }),
    options: [
      ['system', source],
      ['nodes', isForeign || quorums !== null ? null : votingNodes(plan).length || null],
      ['quorums', quorums === null ? null : quorumsArgument(quorums)],
      ['change-to', changeTo === null ? null : quorumsArgument(changeTo)],
      ['unsafe-quorums', system.unsafeQuorums === true ? true : null],
      ...Object.entries(set).map(([key, value]): GivenOption => ['set', `${key}=${value}`]),
      ['image', image],
    ],
    receipts: { failStatuses },
    workloadAliases: usualAliases,
    ...(system.hasOwnWorkload === true && { customWorkloads }),
    ...(system.hasFinalCheck === true && { hasFinalCheck: true }),
    mayLoseNodes: true,
    promisesRecovery,
    times: withClockWaits(system.times, plan),
    ...(system.agreeMs !== undefined && { agreeMs: system.agreeMs }),
    oracles: {
      hasLocalReads: system.hasLocalRead === true,
      allowedAssertions: system.allowedAssertions ?? [],
      leaderLog: system.leaderLog,
    },
    alarmTest: (node) =>
      alarmTest(
        {
          ...system,
          roles: (plan.everyNode ?? plan).roles,
          faults: plan.schedule.steps.flatMap((step) => plannedWords(step.plan)),
        },
        node,
      ),
    audit: async (files, record) => {
      const audit = await auditDefined(plan, files, record.ops, record.writesInTurn, record.secrets);
      return { ...audit, alarms: [...record.alarms, ...audit.alarms] };
    },
  };
  return system.isSetUp === true ? setUpProfile(plan, profile) : profile;
}
