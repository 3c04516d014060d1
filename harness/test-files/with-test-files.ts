/** Gives the new findings of a simulated hunt their test files. It makes no run, so all that a file says comes from the explanation. */
import { existsSync, writeFileSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { errorLine, shellQuoted } from '#foundation';
import type { HuntedSystem, ReportedFailure } from '../hunt/report/hunt-report.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { PlannedTest, TestedSystem } from '../plan/tested-system.ts';
import type { Explained } from '../report/explained.ts';
import { runFiles } from '../run/run-store.ts';
import { readPlan } from '../run/stored-run.ts';
import { explainedDraft } from './drafts-of-run.ts';
import { failedChecks } from './failed-checks.ts';
import { openTestFile } from './open-test-file.ts';
import { testFileText } from './test-file-text.ts';
import { writeSceneTest } from './write-scene-test.ts';

/** The report, in which each new finding names its `test`, or says `whyNoTest`. An error loses only that file. */
export async function withTestFiles(report: HuntedSystem, system: TestedSystem): Promise<HuntedSystem> {
  const failures: ReportedFailure[] = [];
  for (const failure of report.failures) {
    const isNew = (failure.violations?.[0]?.standing ?? 'new') === 'new';
    try {
      for (const explained of failure.explanations) writeSceneTest(explained, system);
      failures.push(isNew ? { ...failure, ...(await testOf(failure, system)) } : failure);
    } catch (error) {
      failures.push(isNew ? { ...failure, whyNoTest: errorLine(error) } : failure);
    }
  }
  return { ...report, failures };
}

async function testOf(
  { directory, explanations, sentence }: ReportedFailure,
  system: TestedSystem,
): Promise<Pick<ReportedFailure, 'test' | 'whyNoTest'>> {
  if (directory === null) return { whyNoTest: 'the files of its run are lost.' };
  const explained = explanations.find(failsAgain);
  const source = explained?.directories.result ?? explained?.directories.failingTwin ?? directory;
  const files = runFiles(source);
  const run = { files, plan: readPlan(files), open: async (plan: RunPlan): Promise<PlannedTest> => system.open(plan) };
  // One run may have two findings.
  const home = runFiles(existsSync(runFiles(directory).test) ? source : directory);
  const path = home.test;
  const draft = explained === undefined ? null : await explainedDraft(run, { path, system, explained });
  if (explained === undefined || draft === null || existsSync(path)) {
    const why = explanations.length === 0 ? 'it has no explanation' : 'no steps are known that bring it back';
    return { whyNoTest: `${why}. Try: npx ballotproof export ${shellQuoted(directory)} --test FILE` };
  }
  const { profile } = system.open(run.plan);
  if (profile.command !== undefined) return { whyNoTest: 'a test file needs a definition, and this system has none.' };
  const { seeds = [], failedSeeds = [] } = explained.enough ?? {};
  const checks = failedChecks(files, profile.oracles?.allowedAssertions ?? []);
  const text = testFileText(
    {
      ...draft,
      ...(profile.isBundled !== true && { system: portablePath(profile.source, home.directory) }),
      ...(checks.length > 0 && { checks }),
      ...(seeds.length > 0 && { failed: { failed: failedSeeds.length, runs: seeds.length } }),
      failure: [explained.kind],
    },
    sentence,
  );
  // A file that `retest` would refuse is not written.
  await openTestFile(path, { load: async () => system, text });
  writeFileSync(path, text);
  return { test: path };
}

/** Steps that failed once, and then in none of their further runs, would pass with the bug. */
function failsAgain({ needsNoFault, enough }: Explained): boolean {
  return enough === null ? needsNoFault : enough.failedSeeds.length > 0 || enough.seeds.length === 0;
}

/** From the working directory, so that a copy of the file works anywhere in the project. A file in `folder` would come first. */
function portablePath(source: string, folder: string): string {
  const path = relative('.', source);
  const isPortable = !path.startsWith('..') && !isAbsolute(path) && !existsSync(join(folder, path));
  return isPortable ? path : resolve(source);
}
