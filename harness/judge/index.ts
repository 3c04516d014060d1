export type { RunOutcome } from './exit-status.ts';
export { exitStatus, strongestOutcome } from './exit-status.ts';
export { faultWindows, nemesisEvent } from './fault-windows.ts';
export type { JudgedRun, Judgement } from './judge-run.ts';
export { judgeRun } from './judge-run.ts';
export { nemesisLines } from './nemesis-lines.ts';
