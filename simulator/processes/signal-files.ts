/** A real signalfd shows the signals of whoever polls it, which would be the supervisor. So it is an eventfd that follows those of its process. */
import { readdirSync } from 'node:fs';
import { syscall } from '#simulator/tracer';
import { SYS } from '#simulator/tracer/constants';
import { SIGNAL } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { addEvent, EventFiles } from './event-files.ts';
import type { Process } from './process.ts';

export type SignalFile = { mask: bigint };

export const signalFiles: EventFiles<SignalFile> = new EventFiles(SIGNAL.SIGIO);

const usingHosts = new WeakSet<Host>();
/** The signalfds of each process, when they were last looked for. */
const descriptors = new WeakMap<Process, readonly number[]>();

/** Call it when the process has a new signalfd. */
export function noteSignalFile(process: Process): void {
  usingHosts.add(process.host);
  descriptors.delete(process);
}

/** Makes those signalfds of the process ready that wait for one of the signals that `pending` gives. */
export function updateSignalFiles(process: Process, pending: () => bigint): void {
  if (!usingHosts.has(process.host)) return;
  const update = (descriptor: number): boolean => {
    const copy = syscall(SYS.pidfd_getfd, process.pidfd, descriptor, 0);
    const file = signalFiles.of(copy);
    if (file !== undefined && (pending() & file.mask) !== 0n) {
      addEvent(copy);
      process.host.noteChange();
    }
    syscall(SYS.close, copy);
    return file !== undefined;
  };
  if (descriptors.get(process)?.every(update) === true) return;
  descriptors.set(process, readdirSync(`/proc/${process.pid}/fd`).map(Number).filter(update));
}
