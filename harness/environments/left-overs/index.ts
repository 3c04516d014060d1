export { orphans } from './orphans.ts';
export { OwnedProcesses } from './owned-processes.ts';
export {
  hasProc,
  hasSurelyEnded,
  identifyProcess,
  isAlive,
  isProcessIdentity,
  type ProcessIdentity,
  readProcessStat,
  readProcFile,
} from './process-identity.ts';
export {
  type LeftOver,
  liveRunDirectories,
  type Removal,
  removeLeftOvers,
  resumeProcesses,
} from './remove-left-overs.ts';
