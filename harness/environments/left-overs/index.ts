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
} from './process-identity.ts';
export {
  liveRunDirectories,
  removeLeftOvers,
  resumeProcesses,
  runDirectories,
  triesFolder,
} from './remove-left-overs.ts';
