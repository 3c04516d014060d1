/**
 * Turns the files of a run into facts, and the facts into a verdict. docs/contributing/evidence.md explains the rules.
 *
 * Entry point: `judgeRun`; the folder `rows` has every reason for `invalid` and `unknown`.
 *
 * Invariant: the same files give the same verdict, and a check that saw nothing has not passed.
 */

export { hasCheckPassed } from './check-output.ts';
export { connectionFailureIn, crashLineOf, sureCrashLineOf } from './command-crash.ts';
export { sourceLineOf } from './crash.ts';
export type { RunOutcome } from './exit-status.ts';
export { exitStatus, strongestOutcome } from './exit-status.ts';
export { faultWindows, nemesisEvent } from './fault-windows.ts';
export type { JudgedRun, Judgement } from './judge-run.ts';
export { judgeRun } from './judge-run.ts';
export { nemesisLines } from './nemesis-lines.ts';
export { rowOf, ruleOf } from './rules.ts';
