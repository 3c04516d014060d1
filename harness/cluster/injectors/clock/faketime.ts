import { existsSync, rmSync } from 'node:fs';
import type { ClockMode } from '#interfaces';

/** How to install the library for clocks that run at a wrong rate. */
export const faketimeRemedy = 'a wrong clock rate needs libfaketime: apt-get install libfaketime';

/** Paths of the library in Debian and Ubuntu, by architecture, and in other distributions. */
const libraryPaths: readonly string[] = [
  '/usr/lib/x86_64-linux-gnu/faketime/libfaketime.so.1',
  '/usr/lib/aarch64-linux-gnu/faketime/libfaketime.so.1',
  '/usr/lib64/faketime/libfaketime.so.1',
  '/usr/lib/faketime/libfaketime.so.1',
  '/usr/local/lib/faketime/libfaketime.so.1',
];

/** Its path in Debian for every architecture. The dynamic linker replaces `$LIB`. */
export const faketimeInImage = '/usr/$LIB/faketime/libfaketime.so.1';

/** A module that stands in for a missing library in mode `wall`. The built-in node takes its wall clock from `Date.now`. */
const shiftedDate = `data:text/javascript,${encodeURIComponent(`
  import { readFileSync } from 'node:fs';
  const { now } = Date;
  Date.now = () => now() + Math.round(1000 * parseFloat(readFileSync(process.env.FAKETIME_TIMESTAMP_FILE, 'utf8')));
`)}`;

/** The path of the library on this machine; null when it is not installed. */
export function findFaketimeLibrary(paths: readonly string[] = libraryPaths): string | null {
  return paths.find((path) => existsSync(path)) ?? null;
}

/**
 * The environment variables of a node whose clocks follow `file`. Both paths are as the node sees them. The library reads the
 * file each time a clock is read, because a cached setting would take effect seconds late.
 */
export function faketimeVariables({
  mode,
  library,
  file,
}: Readonly<{ mode: ClockMode; library: string | null; file: string }>): Readonly<Record<string, string>> {
  if (library === null) return { NODE_OPTIONS: `--import=${shiftedDate}`, FAKETIME_TIMESTAMP_FILE: file };
  return {
    LD_PRELOAD: library,
    FAKETIME_TIMESTAMP_FILE: file,
    FAKETIME_NO_CACHE: '1',
    // Node aborts when its monotonic clock goes far back, so only the wall clock jumps.
    FAKETIME_DONT_FAKE_MONOTONIC: mode === 'wall' ? '1' : '0',
  };
}

/**
 * Removes the shared memory that the library leaves behind when a process is killed. A process that still runs does not need it.
 * Does nothing when there is none.
 */
export function removeFaketimeMemory(pid: number): void {
  rmSync(`/dev/shm/faketime_shm_${pid}`, { force: true });
  rmSync(`/dev/shm/sem.faketime_sem_${pid}`, { force: true });
}
