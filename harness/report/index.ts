export { assertWritable, writeExplanation } from './explanation-files.ts';
export { fileCheckText } from './file-check-text.ts';
export { RunProgress } from './run-progress.ts';
export { verdictSentence } from './summary.ts';
export type { RunResults } from './write-report.ts';
export { writeReport } from './write-report.ts';
