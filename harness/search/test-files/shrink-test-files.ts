import { errorLine, fileTextOrNull, OperatingError, shownPath } from '#foundation';
import type { TestedSystem } from '#harness/plan';
import { hasLocalNodes } from '#harness/report';
import type { LaboratoryContext } from '../lab/laboratory.ts';
import { type RepeatableRun, runOfSystem, storedFailure } from '../lab/repeatable-run.ts';
import { SideFailures, sideFailureLines } from '../lab/side-failures.ts';
import type { ShrunkPlan } from '../shrink/shrink-plan.ts';
import { wholeRunText } from './first-test-file.ts';
import { readTestFile, storeTestFile, testPathFor } from './stored-test-file.ts';
import type { Trying } from './tried-draft.ts';
import { testOf } from './with-test-files.ts';
import { writeSceneTest } from './write-scene-test.ts';

/** `wasExplained`: the run had an explanation before, as after a hunt that was killed. */
type Request = LaboratoryContext & Readonly<{ wasExplained: boolean }>;
type Shrinking = Request & Trying & Readonly<{ path: string; system: TestedSystem }>;

/** Writes the test files of what `shrink` has found, and returns that of a reduced scene, if there is one. */
export async function shrinkTestFiles(
  run: RepeatableRun,
  result: ShrunkPlan,
  context: Request,
): Promise<string | null> {
  const { explanation } = result;
  const others = new SideFailures();
  await replaceFirstFile(run, result, { ...context, others });
  const ofScene =
    explanation?.scene === undefined || run.defined === undefined
      ? null
      : await writeSceneTest(explanation, await run.defined.system(), { ...context, others });
  for (const line of sideFailureLines(others.all)) context.runner.say(line);
  return ofScene;
}

/** An error loses only the better file, and is said. */
async function replaceFirstFile(run: RepeatableRun, result: ShrunkPlan, context: Request & Trying): Promise<void> {
  const { runner } = context;
  try {
    const failure = await storedFailure(run.files);
    if (run.defined === undefined || failure === null || result.from !== run.files.directory) return;
    const path = testPathFor(run.files, failure.kind);
    const before = fileTextOrNull(path);
    const shrinking = { ...context, path, system: await run.defined.system() };
    await (hasLocalNodes(run.plan) ? ofRealNodes : ofSimulation)(run, result, shrinking);
    if (fileTextOrNull(path) !== before) runner.say(`the result is now in the regression test ${shownPath(path)}`);
  } catch (error) {
    if (!(error instanceof OperatingError)) throw error;
    runner.say(`the regression test stays as it is: ${errorLine(error)}`);
  }
}

/** The smallest plan suits only its own seed, so the file has the steps of the explanation. */
async function ofSimulation(
  { files }: RepeatableRun,
  { fromSentence, explanation }: ShrunkPlan,
  { path, system, wasExplained, ...context }: Shrinking,
): Promise<void> {
  // New steps get their file as soon as they are known.
  if (explanation === undefined || (!wasExplained && explanation.scene === undefined)) return;
  const failure = { directory: files.directory, sentence: fromSentence, explanations: [explanation], test: path };
  await testOf(failure, system, context);
}

/** The runs of the smallest plan have the stored seed, which may fail far more often than those of a file. So the file gets no rate. */
async function ofRealNodes(
  { files }: RepeatableRun,
  { shrunk, tally, isComplete, explanation }: ShrunkPlan,
  { path, system }: Shrinking,
): Promise<void> {
  if (shrunk === null || tally.same === 0 || explanation?.scene !== undefined) return;
  const small = runOfSystem(shrunk.directory, system);
  const violation = await storedFailure(small.files, (await storedFailure(files))?.kind);
  if (violation === null) return;
  const more = {
    failure: [...new Set([(await storedFailure(files))?.kind ?? violation.kind, violation.kind])],
    ...(isComplete && { whole: undefined }),
  };
  const text = await wholeRunText(small, system, { path, violation, more });
  // An earlier `shrink` may have had more time.
  const [old, now] = [readTestFile(path), readTestFile(path, text)];
  if ((now?.steps?.length ?? 0) <= (old?.steps?.length ?? Infinity)) storeTestFile(path, text, { isFinal: false });
}
