export {
  hasProc,
  hasSurelyEnded,
  identifyProcess,
  isAlive,
  isProcessIdentity,
  type ProcessIdentity,
  readProcessStat,
} from '../../injectors/process-identity.ts';
export { orphans } from './orphans.ts';
export { OwnedProcesses } from './owned-processes.ts';
export {
  liveRunDirectories,
  removeLeftOvers,
  resumeProcesses,
  runDirectories,
  triesFolder,
} from './remove-left-overs.ts';
