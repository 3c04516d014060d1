import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import {
  errorMessage,
  fileTextOrNull,
  hasProc,
  hasSurelyEnded,
  identifyProcess,
  isAlive,
  isObject,
  isProcessIdentity,
  jsonOrNull,
  type ProcessIdentity,
  waitUntil,
} from '#foundation';
import { triesFolder } from '#harness/stored';
import { removeDisks } from '../injectors/disk/node-disk.ts';
import { type Claim, markVariable, type OwnedProcess, ownedFileName } from './owned-processes.ts';
import { noteOwning, owningRuns, runsIn } from './owning-runs.ts';

/** A terminated process of a killed run. `name`: the node, or null when only the mark of the run identified it. */
export type LeftOver = Readonly<{ runDirectory: string; runId: string; name: string | null; pid: number }>;

/** `notice`: why nothing can be done on this machine, else null. `failures`: one line for each run that is not cleaned up. */
export type Removal = Readonly<{
  removed: readonly LeftOver[];
  notice: string | null;
  failures: readonly string[];
}>;

const killTimeoutMs = 5_000;

/**
 * Kills the processes that killed runs left in `storeDirectory` (`<scenario>/<run>/owned.jsonl`). A run counts as killed
 * when its controller has ended: no process has its pid, start time and boot. Live runs are not touched, nor are other
 * processes that were later given a pid of such a run. `isThorough`: it also looks into the runs that a large store has not noted.
 */
export async function removeLeftOvers(
  storeDirectory: string,
  { isThorough = false }: Readonly<{ isThorough?: boolean }> = {},
): Promise<Removal> {
  if (!hasProc()) {
    const notice = 'processes of killed runs cannot be recognised here: this machine has no /proc.';
    return { removed: [], notice, failures: [] };
  }
  const removed: LeftOver[] = [];
  const failures: string[] = [];
  const candidates = (store: string): readonly string[] =>
    isThorough ? runsIn(store) : owningRuns(store, ownedFileName);
  for (const runDirectory of withTries(storeDirectory).flatMap(candidates)) {
    const record = readRecord(join(runDirectory, ownedFileName));
    if (record === null || !hasSurelyEnded(record.claim.controller)) continue;
    const { killed, failure } = await removeOf(runDirectory, record);
    removed.push(...killed);
    if (failure !== null) failures.push(`${runDirectory}: ${failure}`);
  }
  return { removed, notice: null, failures };
}

/** The directories of runs in `storeDirectory` whose controller may still be alive. */
export function liveRunDirectories(storeDirectory: string): readonly string[] {
  return runDirectories(storeDirectory).filter((runDirectory) => {
    const record = readRecord(join(runDirectory, ownedFileName));
    return record !== null && !hasSurelyEnded(record.claim.controller);
  });
}

/** Continues the paused processes of a run whose controller has died. */
export function resumeProcesses(runDirectory: string): void {
  const record = readRecord(join(runDirectory, ownedFileName));
  if (record === null) return;
  for (const { process: identity } of livingProcesses(record, record.claim.mark)) signalProcess(identity, 'SIGCONT');
}

type OwnedRecord = Readonly<{ claim: Claim; processes: readonly OwnedProcess[] }>;

async function removeOf(
  runDirectory: string,
  record: OwnedRecord,
): Promise<Readonly<{ killed: readonly LeftOver[]; failure: string | null }>> {
  const { runId, mark } = record.claim;
  const killed = new Map<number, LeftOver>();
  const foreign = new Set<number>();
  const areGone = await waitUntil(
    () => {
      const living = livingProcesses(record, mark).filter(({ process: { pid } }) => !foreign.has(pid));
      for (const { name, process: identity } of living) {
        const { pid } = identity;
        if (signalProcess(identity, 'SIGKILL')) killed.set(pid, killed.get(pid) ?? { runDirectory, runId, name, pid });
        else foreign.add(pid);
      }
      return living.length === 0;
    },
    { timeoutMs: killTimeoutMs },
  );
  return {
    killed: [...killed.values()],
    failure: areGone ? await tidyUp(runDirectory, record) : 'a process did not exit',
  };
}

/** Removes the disks of a run whose processes have all ended, and then its record. Returns the reason if something remains. */
async function tidyUp(runDirectory: string, { processes }: OwnedRecord): Promise<string | null> {
  try {
    await removeDisks(runDirectory);
    if (!processes.every(({ process: identity }) => hasSurelyEnded(identity)))
      return 'a process belongs to another user';
    rmSync(join(runDirectory, ownedFileName), { force: true });
    noteOwning(runDirectory, false);
    return null;
  } catch (error) {
    return errorMessage(error);
  }
}

/** The recorded processes that are alive, and all others with the mark of the run. */
function livingProcesses(
  record: OwnedRecord,
  mark: string,
): readonly Readonly<{ name: string | null; process: ProcessIdentity }>[] {
  const noted = record.processes.filter(({ process }) => isAlive(process));
  const marked = markedProcesses(mark)
    .filter(({ pid }) => noted.every(({ process }) => process.pid !== pid))
    .map((process) => ({ name: null, process }));
  return [...noted, ...marked];
}

function markedProcesses(mark: string): readonly ProcessIdentity[] {
  const wanted = `${markVariable}=${mark}`;
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .filter((pid) => fileTextOrNull(`/proc/${pid}/environ`)?.split('\0').includes(wanted))
    .map((pid) => identifyProcess(Number(pid)))
    .filter((identity) => identity !== null);
}

/** SIGKILL also ends a stopped process. False when the process belongs to another user. */
function signalProcess(identity: ProcessIdentity, signal: 'SIGKILL' | 'SIGCONT'): boolean {
  if (!isAlive(identity)) return true;
  try {
    process.kill(identity.pid, signal);
    return true;
  } catch (error) {
    return !(error instanceof Error && 'code' in error && error.code === 'EPERM');
  }
}

/** The directories of all runs in a store. A run is stored in STORE/PRESET/RUN. */
export function runDirectories(storeDirectory: string): readonly string[] {
  return withTries(storeDirectory).flatMap(runsIn);
}

function withTries(storeDirectory: string): readonly string[] {
  return [storeDirectory, join(storeDirectory, triesFolder)];
}

/** Null when there is no such file, or its first line cannot be read. A torn last line is ignored. */
function readRecord(path: string): OwnedRecord | null {
  const [claim, ...processes] = (fileTextOrNull(path) ?? '').split('\n').map(jsonOrNull);
  return isClaim(claim) ? { claim, processes: processes.filter(isOwnedProcess) } : null;
}

function isClaim(value: unknown): value is Claim {
  return (
    isObject(value) &&
    typeof value['runId'] === 'string' &&
    isMark(value['mark']) &&
    isProcessIdentity(value['controller'])
  );
}

/** An empty mark would match every process. */
function isMark(value: unknown): boolean {
  return typeof value === 'string' && value.length > 0;
}

function isOwnedProcess(value: unknown): value is OwnedProcess {
  return isObject(value) && typeof value['name'] === 'string' && isProcessIdentity(value['process']);
}
