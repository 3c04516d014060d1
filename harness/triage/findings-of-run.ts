/** What a test of a night tells the night: one finding for each violation, so that a known one hides no other. */

import { systemOfPlan } from '../failure/fingerprint.ts';
import { exactNeeds } from '../failure/known-findings.ts';
import type { SentFinding } from '../failure/sent-finding.ts';
import { sentFinding } from '../failure/sent-finding.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { type PlannedTest } from '../plan/tested-system.ts';
import { type ReportedRun } from '../runner/run-and-report.ts';
import { isSupervised } from '../runner/supervise-run.ts';
import { isNew } from './suspect.ts';
import { Triage, type TriagedRun, type TriageParts } from './triage.ts';

/** The findings of a single run, and of the experiments that have sorted them. The new ones come first. */
export async function findingsOfRun(
  test: PlannedTest,
  { files, cause, results }: ReportedRun,
  context: Pick<TriageParts, 'runner' | 'store' | 'known' | 'open' | 'namesTriggers'>,
): Promise<readonly SentFinding[]> {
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
      sentFinding(violation, {
        system: systemOfPlan(test.plan),
        needs: exactNeeds(violation.failure?.explained),
        directory,
        reproduce: directory === own.directory ? results.reproduce : null,
      }),
    );
}
