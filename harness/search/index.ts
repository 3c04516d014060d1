/**
 * The commands that make many runs to find a failure, and then repeat, explain and retest it. docs/contributing/search.md explains how.
 *
 * Entry point: `huntSystem`. Each other command has a folder, and all make their runs in the `Laboratory` of `lab`.
 *
 * Invariant: runs are taken in the order in which they began, so the number of workers changes no answer.
 *
 * - `replay` calls a simulated run the same only if its hash is.
 * - `explain` makes the experiments that show which steps a failure needs. Its questions have no effect outside their `Experimenter`.
 * - `shrink` keeps a smaller plan only if it fails with the same violation.
 * - `triage` leaves a violation red until an entry of `known` or a run of the baseline excuses it.
 * - `retest` has the parts with which a test file compares a new program with the old one. They make no run.
 * - `hunt` draws runs. Each follows from its options and its seed, so it can be repeated alone.
 * - `test-files` passes a file only if each step was seen to take effect, and its runs have reached what the failing ones did.
 * - `find-again` takes a failure for the stored one only if its trigger came before that one too.
 * - `export` only reads the stored run, and searches each member of the finished archive for private text.
 * - `workers` spreads a hunt over pods. This machine runs no plan that it did not decide on.
 */

export { explainScene, storedScene } from './explain/scenes/explain-scene.ts';
export { exportRun } from './export/export-run.ts';
export { exportedText } from './export/exported-text.ts';
export { carrySighting } from './find-again/carry-sighting.ts';
export { exactFinding, withOtherWorld } from './find-again/exact-findings.ts';
export { runOfViolation } from './find-again/later-violation.ts';
export { localRun, type NotFound, notFoundText } from './find-again/local-run.ts';
export { otherBugsVariable } from './find-again/other-bugs.ts';
export { type ProvenTest, provenFacts } from './find-again/proven-facts.ts';
export { type RetestedSystems, retestRun } from './find-again/retest-run.ts';
export { shrinkFailure } from './find-again/shrink-failure.ts';
export { type FixedOptions, likelyCombinations } from './hunt/draws/combinations.ts';
export { type HuntContext, huntSystem } from './hunt/hunt-system.ts';
export type { SavedMemory } from './hunt/memory/hunt-memory.ts';
export { checkHunt } from './hunt/open-hunt.ts';
export type { HuntedSystem } from './hunt/report/hunt-report.ts';
export { huntScreen } from './hunt/report/hunt-screen.ts';
export { workerLines } from './hunt/report/hunt-text.ts';
export { nothingTried, triedLines, triedTogether } from './hunt/runs/tried.ts';
export { entryPart, listPart, untestedPart, verdictParts } from './lab/answer-parts.ts';
export { askOwner, isWorker, type QuestionMessage } from './lab/ask-owner.ts';
export { exactLines, exactParts } from './lab/exact-parts.ts';
export { isSameViolation } from './lab/related-violations.ts';
export { type RepeatableRun, storedFailure } from './lab/repeatable-run.ts';
export { failedAssertions } from './lab/retest-demands.ts';
export { type RunDifference, runDifference } from './lab/run-difference.ts';
export { SideFailures, sideFailureLines } from './lab/side-failures.ts';
export {
  doubtHeadline,
  doubtText,
  type Headline,
  type HeldPromises,
  headlineText,
  heldPromises,
  promiseLines,
  untestedText,
} from './lab/verdict-text.ts';
export { withOwnersFiles } from './lab/with-owners-files.ts';
export { refuseOtherArchitecture } from './replay/other-architecture.ts';
export { replayUntil, stoppedReplayText } from './replay/replay-until.ts';
export { replay } from './replay.ts';
export { shrunkPlanText } from './shrink/shrunk-text.ts';
export { exportedTestText, exportTest } from './test-files/export-test.ts';
export { lacksRate, neededRuns, noRate } from './test-files/file-verdict.ts';
export { writeFirstTestFiles } from './test-files/first-test-file.ts';
export { measureFile, measuringShare, withOwnRate } from './test-files/measure-file.ts';
export { type OpenTestFile, openTestFile, systemOfFile, type TestFileRequest } from './test-files/open-test-file.ts';
export { runTestFile, type TestedFile, untestedFile } from './test-files/run-test-file.ts';
export { shrinkTestFiles } from './test-files/shrink-test-files.ts';
export { mayReplace } from './test-files/stored-test-file.ts';
export { fileEnvironments, noFault as idleStep, testFileSchema } from './test-files/test-file.ts';
export { testedFilesSummary, testedFilesText } from './test-files/tested-files-text.ts';
export { withTestFiles } from './test-files/with-test-files.ts';
export { writeSceneTest } from './test-files/write-scene-test.ts';
export type { BaselineSystem } from './triage/baseline.ts';
export type { Rate } from './triage/failure-rates.ts';
export { findingOf } from './triage/finding-of.ts';
export { findingsOfRun, unsortedFindings } from './triage/findings-of-run.ts';
export { hasTrigger, noFault, plainSort } from './triage/known-findings.ts';
export { huntOnWorkers } from './workers/hunt-on-workers.ts';
export { huntTrials, type Trial } from './workers/mirrored-machine.ts';
export { ownersHunt } from './workers/owners-hunt.ts';
export { WorkerPod } from './workers/worker-pod.ts';
export { runWorkers } from './workers/worker-pool.ts';
