import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { RunObservations } from '#harness/stored';
import type { SystemProfile } from '#interfaces';
import { hasOwnKeys, measuresChange, withSteps } from '#nemesis';
import { needsFinalRead } from '#workloads';
import { checkFailures } from './check-failures.ts';
import { checkFinalReadCount, checkFinalReads } from './check-final-reads.ts';
import { checkHomes } from './check-homes.ts';
import { checkProcesses } from './check-processes.ts';
import { checkReceipts } from './check-receipts.ts';
import { checkSchedule } from './check-schedule.ts';
import { checkTimeouts } from './check-timeouts.ts';
import { areUnique, checkValues } from './check-values.ts';

/** The files that the harness wrote about a run. */
export type HarnessFiles = Readonly<{
  plan: RunPlan;
  profile: SystemProfile;
  ops: readonly Op[];
  /** Null: the controller was killed in the middle of the run. */
  observations: RunObservations | null;
}>;

/**
 * Describes contradictions between the plan, the history and the observations. Works with any system, and shares no code
 * with the runner. A contradiction is a harness error, so the run proves nothing about the system.
 */
export function checkRecord({ plan: given, profile, ops, observations }: HarnessFiles): readonly string[] {
  const { name, receipts } = profile;
  const plan = withFullNames(given, profile);
  // The clients and faults of a played scenario follow the scenario and not the plan.
  const isPlayed = profile.script !== undefined;
  const isWhole = observations?.isInterrupted === false && observations.isRefused !== true;
  const { waives = [], mayLoseNodes = false } = profile;
  const ofAnyLength = plan.schedule.steps.map((step) => ({ ...step, healAfterMs: 0 }));
  const ofSchedule = (): readonly string[] =>
    waives.includes('whole-schedule') || observations?.endedEarlyMs !== undefined
      ? checkSchedule(ops, withSteps(plan, ofAnyLength), { isWhole: false })
      : checkSchedule(ops, plan, { isWhole, mayLoseNodes });
  if (waives.includes('operations')) return ofSchedule();
  return [
    ...(isPlayed ? [] : checkProcesses(ops, plan)),
    ...(isPlayed ? [] : checkHomes(ops, plan)),
    ...checkReceipts(observations?.receipts ?? [], { ...plan, failStatuses: receipts?.failStatuses ?? [] }),
    // The drivers that definitions use have timeouts of their own.
    ...(isPlayed || receipts !== undefined ? [] : checkTimeouts(ops, plan)),
    ...(isPlayed ? [] : checkValues(ops, plan, measuresChange(plan.schedule))),
    ...(areUnique(plan) ? checkFailures(ops, receipts === undefined ? null : name) : []),
    ...(isPlayed ? [] : ofSchedule()),
    ...(isWhole ? checkFinalReads(ops) : []),
  ];
}

/** Describes the reads that the harness has left out. They keep a run from being `valid`, but a violation in the other reads still counts. */
export function omittedReads({ plan, profile, ops, observations }: HarnessFiles): readonly string[] {
  const final = observations?.final ?? null;
  if (final === null || observations?.isInterrupted === true || profile.waives?.includes('operations') === true)
    return [];
  return checkFinalReadCount(
    hasOwnKeys(plan.schedule) ? ops.filter(needsFinalRead) : ops,
    withFullNames(plan, profile),
    final,
  );
}

/** A custom workload may have the name of a bundled one, whose rules do not apply to it. */
function withFullNames(plan: RunPlan, { workloadAliases, customWorkloads }: SystemProfile): RunPlan {
  const fullNames = plan.workload.split(',').map((part) => workloadAliases[part] ?? part);
  return { ...plan, workload: customWorkloads === undefined ? fullNames.join(',') : 'custom' };
}
