import { readdirSync, readFileSync } from 'node:fs';
import { launcherMark } from './pod-protocol.ts';

/** `state`: the letter of the kernel. */
export type PodProcess = Readonly<{ pid: number; parent: number; state: string; startTicks: number }>;

/** The first process of a container, which starts its jobs. */
export type Launcher = PodProcess & Readonly<{ cgroup: string }>;

/** Null: it has ended. A zombie has not while one of its threads runs, because that keeps its files and ports. */
export function livingProcess(pid: number): PodProcess | null {
  const fields = procText(pid, 'stat')
    .replace(/^.*\) /s, '')
    .split(' ');
  const [state = '', parent] = fields;
  if (state === '' || ('ZX'.includes(state) && Number(fields[17]) <= 1)) return null;
  return { pid, parent: Number(parent), state, startTicks: Number(fields[19]) };
}

/** Call it before the first job, because a fork of the launcher has the same command line. Null: it has not started yet. */
export function findLauncher(container: string): Launcher | null {
  const pid = allPids().find((one) => procText(one, 'cmdline').includes(`\0${launcherMark}\0${container}\0`));
  const found = pid === undefined ? null : livingProcess(pid);
  if (found === null) return null;
  const cgroup = procText(found.pid, 'cgroup');
  if (cgroup === procText(process.pid, 'cgroup'))
    throw new Error('the containers of a pod share a control group, so their processes cannot be told apart');
  return { ...found, cgroup };
}

/** The processes of a container without its launcher, the oldest first. */
export function processesBeside({ cgroup }: Launcher): readonly PodProcess[] {
  return allPids()
    .filter((pid) => procText(pid, 'cgroup') === cgroup && !procText(pid, 'cmdline').includes(`\0${launcherMark}\0`))
    .flatMap((pid) => livingProcess(pid) ?? [])
    .sort((one, other) => one.startTicks - other.startTicks || one.pid - other.pid);
}

/** Does nothing if the process has ended. */
export function signalProcess(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}

function allPids(): readonly number[] {
  return readdirSync('/proc').map(Number).filter(Number.isInteger);
}

function procText(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'latin1');
  } catch {
    return ''; // it has ended
  }
}
