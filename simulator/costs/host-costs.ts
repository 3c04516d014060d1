import { readdirSync, readlinkSync } from 'node:fs';
import { fileTextOrNull, orElse, sum } from '#foundation';
import { callNumbers } from '#simulator/tracer';
import { ERRNO } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { CostReading } from './cost-table.ts';

const pageBytes = 4096;
/** The kernel's own numbers for a call that it restarts begin here. */
const restartErrors = 512;
/** The normal answers of non-blocking calls and waits, and those to a program that asks whether a file or a feature exists. */
const normalErrors: ReadonlySet<number> = new Set(
  (['EAGAIN', 'EINPROGRESS', 'EALREADY', 'EINTR', 'ECHILD', 'ENOENT', 'EEXIST', 'ENOSYS', 'ENOTTY'] as const).map(
    (name) => ERRNO[name],
  ),
);
/** For these calls, ETIMEDOUT is the normal end of a wait. */
const timedWaits: readonly number[] = callNumbers('futex mq_timedsend mq_timedreceive');

/** What a host has used since the last step. */
export class HostCosts {
  failedCalls = 0;
  bytesWritten = 0;
  readonly #host: Host;
  /** By the index of the other host. */
  #dials: number[] = [];
  #packets: number[] = [];

  constructor(host: Host) {
    this.#host = host;
  }

  noteDial({ index }: Host): void {
    this.#dials[index] = (this.#dials[index] ?? 0) + 1;
  }

  notePacket({ index }: Host): void {
    this.#packets[index] = (this.#packets[index] ?? 0) + 1;
  }

  /** Call it when a thread goes on after a call. The result of a call that the kernel runs without a second stop is not known. */
  noteResult(thread: Thread): void {
    const error = -thread.result;
    thread.result = 0;
    if (error <= 0 || error >= restartErrors || normalErrors.has(error)) return;
    if (error !== ERRNO.ETIMEDOUT || !timedWaits.includes(thread.registers.call)) this.failedCalls += 1;
  }

  /** Returns the counts and the present levels, and starts counting again. Commands beside the node, such as health checks, have no levels. */
  take(): readonly CostReading[] {
    const { name: node, world } = this.#host;
    const processes = [...this.#host.processes.values()].filter(({ isBeside }) => !isBeside);
    const level = (read: (process: Process) => number): number | null => {
      const total = sum(processes.map(read));
      return processes.length === 0 || Number.isNaN(total) ? null : total;
    };
    const readings: CostReading[] = [
      { kind: 'failedCalls', node, value: this.failedCalls },
      { kind: 'bytesWritten', node, value: this.bytesWritten },
      { kind: 'memory', node, value: level(memoryBytes) },
      { kind: 'openFiles', node, value: level(openFiles) },
    ];
    for (const { name: peer, index } of world.nodes) {
      const [dials, packets] = [this.#dials[index], this.#packets[index]];
      if (peer !== node && dials !== undefined) readings.push({ kind: 'dials', node, peer, value: dials });
      if (peer !== node && packets !== undefined) readings.push({ kind: 'packets', node, peer, value: packets });
    }
    [this.failedCalls, this.bytesWritten, this.#dials, this.#packets] = [0, 0, [], []];
    return readings;
  }
}

/**
 * The resident pages that belong to no file, without the copies that breakpoints cause. `HostMemory` is more exact about the pages of
 * a fork, but walks the page tables. NaN: it cannot be read.
 */
function memoryBytes({ pid, parent, space }: Process): number {
  if (parent?.space === space && !parent.hasEnded) return 0;
  const [, resident, ofFiles] = fileTextOrNull(`/proc/${pid}/statm`)?.split(' ') ?? [];
  return Math.max(0, (Number(resident) - Number(ofFiles)) * pageBytes - space.breakpoints.copiedBytes);
}

/** NaN: they cannot be read. */
function openFiles({ pid, host }: Process): number {
  const isOwn = (descriptor: string): boolean => {
    const target = readlinkSync(`/proc/${pid}/fd/${descriptor}`);
    if (!target.startsWith('socket:[')) return true;
    return host.world.network.socketWith(Number(target.slice('socket:['.length, -1)))?.end?.peer.host.isNode !== false;
  };
  return orElse(() => readdirSync(`/proc/${pid}/fd`).filter(isOwn).length, Number.NaN);
}
