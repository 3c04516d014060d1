/**
 * The answer, the summary and the pages of a run.
 *
 * Entry point: `writeReport`.
 *
 * Invariant: a report only shows the judgement, and what users or nodes wrote stays text.
 */

export { type BuildsCompared, type ShownDifference, shownDifferenceLines, watchedMs } from './builds-compared.ts';
export { type Cause, causeOf } from './cause/cause.ts';
export { faultPhrase, type NodeWords } from './cause/fault-phrase.ts';
export { quorumPhrase } from './cause/quorum-phrase.ts';
export { quoted } from './cause/server-errors.ts';
export { type Steps, stepsOf } from './cause/steps.ts';
export { withWrongClocks } from './cause/wrong-clocks.ts';
export { type ClockMargin, clockMarginLines, ppmText } from './clock-margin.ts';
export { costFigure } from './cost-figure.ts';
export {
  dataLossSentence,
  type Enough,
  type Explained,
  explainedLines,
  explainedParts,
  explanationParts,
  labelled,
  readExplained,
  type Trigger,
  withDirectories,
} from './explained.ts';
export { briefFailure, codePart, failureWords } from './failure-words.ts';
export { indexReceivedRun } from './index-received-run.ts';
export { type BuildView, effectWords, logReachMs } from './messages/effect-words.ts';
export { type Message, messagesOf } from './messages/messages.ts';
export { type Capture, readCapture } from './messages/read-capture.ts';
export { readTimeline } from './messages/read-timeline.ts';
export type { Row } from './messages/timeline.ts';
export { twinsOf } from './messages/twins.ts';
export { barLabels, estimatedWidthPx } from './page/bar-labels.ts';
export { explainedList } from './page/explained-section.ts';
export { removeRun, removeRuns } from './remove-run.ts';
export { givenOptions, hasLocalNodes, isTooLongToPrint, reproduceLine, shownCommand } from './reproduce-line.ts';
export { blamedOperations, runRecords } from './run-records.ts';
export { type FailedScene, failedScene, timedScenes } from './scene/failed-scene.ts';
export { sceneLines } from './scene/scene-story.ts';
export { sceneSvg } from './scene/scene-svg.ts';
export { neededWindows, readShrunk } from './shrunk-record.ts';
export { orderVoice, type StepWords, stepInstruction } from './step-instruction.ts';
export { addToIndex, type IndexedJob, listInIndex, pageLink, writeIndex } from './store-index.ts';
export {
  hasResults,
  partialResults,
  type RunResults,
  readResults,
  resultsPath,
  storedResults,
  writeResults,
} from './stored-results.ts';
export { effectiveFaults } from './tested-parts.ts';
export { rewriteReport, type WrittenReport, writeReport } from './write-report.ts';
