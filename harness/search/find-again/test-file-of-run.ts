import { existsSync } from 'node:fs';
import { OperatingError, UsageError } from '#foundation';
import type { TestedSystem } from '#harness/plan';
import { readExplained } from '#harness/report';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import { firstTestFile, whyNoFile } from '../test-files/first-test-file.ts';
import { mayReplace, testPathFor } from '../test-files/stored-test-file.ts';
import { testOf } from '../test-files/with-test-files.ts';
import { exactRuns, readExactLink } from './exact-run.ts';

/**
 * The path of the best test file for the failure of a run. If there is none yet, it writes one without making any run: from the stored
 * explanation, or else with the whole plan. @throws UsageError if there can be none
 */
export async function testFileOfRun(run: RepeatableRun, system: TestedSystem): Promise<string> {
  const { files, plan } = run;
  const failure = await storedFailure(files);
  if (failure === null) throw new UsageError(`${files.directory} did not fail, so it has no regression test.`);
  const ofKind = testPathFor(files, failure.kind);
  // Its user may have changed the key `failure`, and an explanation may have another word for it.
  const own = [ofKind, files.test].find((path) => existsSync(path));
  if (own !== undefined && !mayReplace(own)) return own;
  const why = whyNoFile(plan, system);
  // A simulated run that is in doubt may have another bug, so it only stands for a run that can have no file.
  const standIns = why === null && readExactLink(files)?.isDoubtful === true ? [] : exactRuns(run);
  const others = standIns.filter((one) => one !== run);
  const exact = others.map((one) => one.files.test).find((path) => existsSync(path));
  if (exact !== undefined) return exact;
  if (existsSync(ofKind)) return ofKind;
  const [local] = others;
  if (why !== null && local !== undefined) return testFileOfRun(local, system);
  if (why !== null) throw new UsageError(`this failure cannot become a regression test: ${why}`);
  const explained = run.isSupervised ? readExplained(files) : null;
  const finding = { directory: files.directory, sentence: failure.sentence, test: ofKind };
  const better = explained && (await testOf({ ...finding, explanations: [explained] }, system, null).catch(noFile));
  return better?.test ?? firstTestFile(run, system);
}

/** The runs of the explanation may be gone. */
function noFile(error: unknown): null {
  if (error instanceof OperatingError) return null;
  throw error;
}
