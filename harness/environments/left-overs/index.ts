/**
 * Finds and removes what a killed run has left: processes, mounts and files.
 *
 * Entry point: `removeLeftOvers`.
 *
 * Invariant: it ends only a process that a run has recorded, and whose identity still matches.
 */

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
