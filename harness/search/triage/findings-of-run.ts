/** What a test of a night tells the night: one finding for each violation, so that a known one hides no other. */

import { errorLine } from '#foundation';
import { isSupervised } from '#harness/cluster';
import { type Finding, systemOfPlan } from '#harness/judge';
import type { PlannedTest } from '#harness/plan';
import type { ReportedRun } from '#harness/run';
import { Laboratory } from '../lab/laboratory.ts';
import { findingOf } from './finding-of.ts';
import { entriesFor, exactNeeds } from './known-findings.ts';
import { isNew } from './suspect.ts';
import { Triage, type TriagedRun, type TriageParts } from './triage.ts';

type Sorting = Pick<TriageParts, 'runner' | 'store' | 'known' | 'entries' | 'open' | 'namesTriggers' | 'carry'>;

/** The findings of a single run, and of the experiments that have sorted them. The new ones come first. An error loses only the experiments. */
export async function findingsOfRun(
  test: PlannedTest,
  run: ReportedRun,
  context: Sorting,
): Promise<readonly Finding[]> {
  try {
    return await sortedFindings(test, run, context);
  } catch (error) {
    context.runner.say(errorLine(error));
    return unsortedFindings(run, context.known);
  }
}

/** The findings of a run before any experiment. One that an entry of `known` may cover is `undecided`. Pure. */
export function unsortedFindings(
  { judgement, files, cause, results }: ReportedRun,
  known: readonly string[],
): readonly Finding[] {
  if (judgement.verdict !== 'invalid') return [];
  const system = systemOfPlan(judgement.plan);
  const source = { system, directory: files.directory, reproduce: results.reproduce };
  return cause.violations.map((one) =>
    findingOf({ ...one, standing: { is: entriesFor(one, system, known).length > 0 ? 'undecided' : 'new' } }, source),
  );
}

async function sortedFindings(
  test: PlannedTest,
  { files, cause, results }: ReportedRun,
  context: Sorting,
): Promise<readonly Finding[]> {
  using lab = new Laboratory(context);
  const explains = isSupervised(test);
  const deadline = context.runner.stop;
  const triage = new Triage({ namesTriggers: true, ...context, lab, deadline, explains, workers: 1, baseline: null });
  const own = { directory: files.directory, violations: cause.violations };
  const runs: TriagedRun[] = [{ ...own, violations: await triage.sort(own) }];
  for (let stray = await triage.nextStray(); stray !== null; stray = await triage.nextStray()) runs.push(stray);
  return runs
    .flatMap(({ directory, violations }) => violations.map((violation) => ({ directory, violation })))
    .toSorted((one, other) => Number(isNew(other.violation)) - Number(isNew(one.violation)))
    .map(({ directory, violation }) =>
      findingOf(violation, {
        system: systemOfPlan(test.plan),
        needs: violation.needs ?? exactNeeds(violation.failure?.explained),
        directory,
        reproduce: directory === own.directory ? results.reproduce : null,
      }),
    );
}
