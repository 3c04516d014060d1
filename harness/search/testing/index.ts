/** The names that only the tests of other parts need. */

export { stepWords } from '../explain/step-words.ts';
export { withoutSharedHold } from '../explain/store-explained.ts';
export type { ExportedRun } from '../export/export-run.ts';
export { testFileOfRun } from '../find-again/test-file-of-run.ts';
export { Combinations } from '../hunt/draws/combinations.ts';
export { HuntDraws } from '../hunt/draws/hunt-draws.ts';
export { HuntMemory } from '../hunt/memory/hunt-memory.ts';
export { writeExplained } from '../lab/short-plan.ts';
export { answerOf } from '../replay/moments.ts';
export type { StoppedReplay } from '../replay/replay-until.ts';
export type { Draft } from '../test-files/drafts-of-run.ts';
export { stepFault } from '../test-files/step-fault.ts';
export { testFileSchema } from '../test-files/test-file.ts';
export { testFileText } from '../test-files/test-file-text.ts';
export { withoutEmptySteps, writtenSteps } from '../test-files/written-steps.ts';
export { entriesFor, renewalOf } from '../triage/known-findings.ts';
export { runsOwnBuild } from '../triage/same-build.ts';
