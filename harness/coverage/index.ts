/**
 * Which code of the nodes' programs the simulated runs of a hunt have reached. The programs are unmodified; breakpoints that fire once tell.
 *
 * Entry point: `Coverage`. With a baseline, its `Change` tells which functions and lines differ, and which of them ran.
 *
 * Invariant: a run is the same with and without coverage, and a program that cannot be covered is reported with its reason, not with a share.
 */

export { Change, type ReachedChange } from './change/change.ts';
export { changeLines, lineRanges, type ProgramChange, type ReportedLine } from './change/change-report.ts';
export type { ChangeHit } from './change/changed-lines.ts';
export { lineStates } from './change/line-signs.ts';
export { Coverage, reachedIn } from './coverage.ts';
export { type CoverageReport, type CoveredProgram, coverageHead, coverageLines } from './coverage-report.ts';
export { programSites } from './program-sites.ts';
export { mergedCoverage, type SavedCoverage } from './saved-coverage.ts';
export { SourceLines } from './source-lines.ts';
