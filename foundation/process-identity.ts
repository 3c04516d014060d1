import { existsSync, readFileSync, readlinkSync } from 'node:fs';
import { fileTextOrNull } from './file-text-or-null.ts';

/**
 * Identifies a process uniquely, even though pids are reused. `startTicks`: its start in clock ticks since the boot
 * `bootId`. `pidNamespace`: the namespace of its pid.
 */
export type ProcessIdentity = Readonly<{ pid: number; startTicks: number; bootId: string; pidNamespace: string }>;

/** The fields of /proc/PID/stat that are used here. `state`: one letter, such as R, S, T (stopped) or Z (zombie). */
export type ProcessStat = Readonly<{
  state: string;
  startTicks: number;
  parentPid?: number;
  group?: number;
  session?: number;
  flags?: number;
}>;

/** Whether this machine has a /proc, which identifies processes. */
export function hasProc(): boolean {
  return existsSync('/proc/self/stat') && existsSync('/proc/sys/kernel/random/boot_id');
}

/** The identity of the process with this pid; null when there is none, it is a zombie, or /proc hides it. Needs /proc. */
export function identifyProcess(pid: number): ProcessIdentity | null {
  const stat = readProcessStat(pid);
  return stat !== null && isLife(stat) ? { pid, startTicks: stat.startTicks, ...thisPlace() } : null;
}

/** Whether this process is known to be alive, running or stopped. False for a zombie, and for a later process with the same pid. */
export function isAlive(identity: ProcessIdentity): boolean {
  if (!isOfThisPlace(identity)) return false;
  const stat = readProcessStat(identity.pid);
  return stat !== null && isSameLife(identity, stat);
}

/** Whether that process has the same boot id and pid namespace as this one. */
export function isOfThisPlace(identity: ProcessIdentity): boolean {
  const here = thisPlace();
  return identity.bootId === here.bootId && identity.pidNamespace === here.pidNamespace;
}

/**
 * Whether that process has certainly ended. True for every process of an earlier boot. A process may be alive if it is in another
 * container, or if it belongs to another user and /proc hides it (mount option `hidepid`). `readStat` reads /proc/PID/stat.
 */
export function hasSurelyEnded(
  identity: ProcessIdentity,
  readStat: (pid: number) => ProcessStat | null = readProcessStat,
): boolean {
  if (!isOfThisPlace(identity)) return identity.bootId !== thisPlace().bootId;
  const stat = readStat(identity.pid);
  return stat === null ? !isPidInUse(identity.pid) : !isSameLife(identity, stat);
}

/** Whether any process has this pid, including one that /proc hides. */
function isPidInUse(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM'; // it belongs to another user
  }
}

/** Whether a value from a file or a label is an identity. */
export function isProcessIdentity(value: unknown): value is ProcessIdentity {
  if (typeof value !== 'object' || value === null) return false;
  const { pid, startTicks, bootId, pidNamespace } = value as Readonly<Record<string, unknown>>;
  return (
    Number.isSafeInteger(pid) &&
    Number(pid) > 1 && // a signal to 0 or a negative pid reaches a whole group of processes
    Number.isSafeInteger(startTicks) &&
    typeof bootId === 'string' &&
    typeof pidNamespace === 'string'
  );
}

/** Null when there is no such process, or /proc hides it. */
export function readProcessStat(pid: number): ProcessStat | null {
  const text = fileTextOrNull(`/proc/${pid}/stat`);
  if (text === null) return null;
  // The second field is the program's name in parentheses; the name may contain spaces and parentheses.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ');
  return {
    state: fields[0] ?? '',
    startTicks: Number(fields[19]),
    parentPid: Number(fields[1]),
    group: Number(fields[2]),
    session: Number(fields[3]),
    flags: Number(fields[6]),
  };
}

function isSameLife({ startTicks }: ProcessIdentity, stat: ProcessStat): boolean {
  return isLife(stat) && stat.startTicks === startTicks;
}

function isLife(stat: ProcessStat): boolean {
  return stat.state !== 'Z' && stat.state !== 'X';
}

function thisPlace(): Pick<ProcessIdentity, 'bootId' | 'pidNamespace'> {
  return {
    bootId: readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim(),
    pidNamespace: readlinkSync('/proc/self/ns/pid'),
  };
}
