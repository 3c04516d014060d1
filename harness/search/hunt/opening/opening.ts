/** The short runs with which a hunt with a baseline begins. Only one that fails counts as a run of the hunt. */

import { errorLine, UsageError } from '#foundation';
import type { Coverage } from '#harness/coverage';
import { type RunPlan, type SimulationOptions, simulatedWith, type TestedSystem } from '#harness/plan';
import type { Laboratory, Trial } from '../../lab/laboratory.ts';
import type { Baseline, BaselineSystem } from '../../triage/baseline.ts';
import { baselineDataName, type Combinations } from '../draws/combinations.ts';
import type { HuntedSystem } from '../report/hunt-report.ts';
import type { Combination } from '../runs/combination.ts';
import { type PlanAttempt, planAttempt } from '../runs/hunt-runs.ts';
import type { BothBuilds } from './both-builds.ts';
import { calmPair, hasTrouble } from './calm-pair.ts';
import { coveredRun } from './covered-run.ts';
import { type DataStart, dataStart, startWithoutFolder, tooLate, untested } from './data-start.ts';
import { openingCalmPlan, openingChoice, restartPlan, upgradePlan } from './opening-plans.ts';

export type OpeningParts = Readonly<{
  system: TestedSystem;
  /** The definition of the baseline, and its runs. */
  earlier: BaselineSystem;
  baseline: Pick<Baseline, 'calm' | 'trial' | 'filesBeside'>;
  combinations: Combinations;
  lab: Laboratory;
  /** Null: the runs go without it. */
  coverage: Coverage | null;
  timeLimitMs: number | null;
  leftMs: () => number;
  say: (line: string) => void;
  log: (line: string) => void;
  /** Stores, triages and counts a failing run. False: the hunt ends with it. */
  count: (one: Combination, ended: PlanAttempt) => Promise<boolean>;
}>;

/** Neither part begins unless this share of the time is left. On real nodes, the faults that a hunt owes need most of it. */
const leftShare = { simulated: 1 / 2, real: 0.85 } as const;

/** Returns what the start on the baseline's data has shown. */
export async function opening(parts: OpeningParts): Promise<NonNullable<HuntedSystem['baselineData']>> {
  const { system, baseline, combinations, lab, timeLimitMs, leftMs, say, log, count } = parts;
  const run = (plan: RunPlan, options: SimulationOptions): Promise<Trial | null> =>
    lab.run(plan, (one) => simulatedWith(system.open(one), options));
  const builds: BothBuilds = {
    tested: (plan) => run(plan, {}),
    covered: (plan) => coveredRun(plan, parts.coverage, (options) => run(plan, options)),
    baseline: (plan) => baseline.trial(plan),
  };
  const goesOnAfter = async (failure: Trial | null = null): Promise<boolean> =>
    !failure?.judged || count(openingChoice(combinations), await planAttempt(failure.attempt, failure.judged));
  const isLate = (): boolean =>
    lab.isOver || leftMs() < (timeLimitMs ?? 0) * leftShare[combinations.canCompare ? 'simulated' : 'real'];
  const plan = openingCalmPlan(combinations);

  if (isLate()) return tooLate;
  log('both builds run without faults');
  const { first, failure: own } = await calmPair(plan, baseline.calm, builds);
  const files = first?.judged?.files;
  const isSameBuild = files !== undefined && (await baseline.filesBeside({ files, plan }, null)) === 'tested';
  // Such a baseline must not excuse what the run without faults has had.
  const wasExcused = isSameBuild && own === null && [first, baseline.calm].some(hasTrouble);
  const failure = wasExcused ? (await calmPair(plan, null, { ...builds, baseline: async () => null })).failure : own;
  if (!(await goesOnAfter(failure)) || first?.judged === null) return untested('this build fails without any fault');
  if (first === null || isLate()) return tooLate;
  if (isSameBuild) return untested('the baseline was not seen to run a build of its own');

  const { failure: lost, ...result } = await onBaselineData(parts, builds).catch((error: unknown) => {
    if (!(error instanceof UsageError)) throw error;
    return untested(`its run cannot be planned: ${errorLine(error).replace(/\.$/, '')}`);
  });
  await goesOnAfter(lost);
  if (result.state === 'lost')
    say(`if this build need not start on the baseline's data, add ${baselineDataName} to "hunt.without"`);
  return result;
}

/** @throws UsageError */
async function onBaselineData({ earlier, combinations, log }: OpeningParts, builds: BothBuilds): Promise<DataStart> {
  const { excluded, fixed, keepsData } = combinations;
  if (fixed.nemesis !== undefined) return untested('--nemesis names the faults');
  if (excluded.includes('kill')) return untested('"hunt.without" has kill');
  if (!keepsData) return startWithoutFolder(restartPlan(combinations, 'kill'), builds);
  if (excluded.includes(baselineDataName)) return untested(`"hunt.without" has ${baselineDataName}`);
  const restart = restartPlan(combinations, excluded.includes('stop') ? 'kill' : 'stop');
  const firstBuild = earlier.asFirstBuild(restart);
  if ('obstacle' in firstBuild) return untested(firstBuild.obstacle);
  log("this build starts on the baseline's data");
  return dataStart({ upgrade: upgradePlan(restart, firstBuild), restart }, builds);
}
