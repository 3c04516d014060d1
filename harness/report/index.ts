/**
 * The summary, the results and the pages of a run, and its progress on a terminal.
 *
 * Entry point: `writeReport`.
 *
 * Invariant: a report only shows the judgement, and what users or nodes wrote stays text.
 */

export { type Explained, explainedLines, explanationParts, readExplained } from './explained.ts';
export { assertWritable, writeExplanation } from './explanation-files.ts';
export { fileCheckAnswer } from './file-check-answer.ts';
export { explainedList } from './page/explained-section.ts';
export { RunProgress } from './run-progress.ts';
export { sceneSvg } from './scene/scene-svg.ts';
export { hasResults, partialResults, type RunResults, readResults, resultsAsWritten } from './stored-results.ts';
export { effectiveFaults } from './tested-parts.ts';
export { writeReport } from './write-report.ts';
