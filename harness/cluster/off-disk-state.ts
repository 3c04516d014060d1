import { type Stats, statSync } from 'node:fs';
import { fileTextOrNull, orElse } from '#foundation';
import type { NodeDriver } from './drivers.ts';
import { nodeProcesses, openPaths } from './node-processes.ts';

type Driver = Pick<NodeDriver, 'processes' | 'changedFiles' | 'files' | 'dataDirectory'>;

/** A power failure does empty /dev/shm. The others are derived from programs, or are reports for Ballotproof. */
export const withoutState: RegExp = /^\/(dev|proc|sys)\/|\/(__pycache__|hsperfdata_[^/]*|assertions)\//;

/**
 * Finds state of a real node that a power failure spares. A file outside its disk has state if the node writes it while it serves, and reads
 * it after the failure. So logs do not count, and neither do the files that a start writes. The times of the files show both.
 */
export class OffDiskState {
  /** The first such file; null: none was seen. */
  path: string | null = null;
  readonly #driver: Driver;
  /** The files that the node had written, each with the time of the first failure that spared it. */
  readonly #written = new Map<string, Readonly<{ identity: string; failureMs: number }>>();
  #readyMs: number | null = null;

  constructor(driver: Driver) {
    this.#driver = driver;
  }

  noteStart(): void {
    this.#readyMs = null;
  }

  noteReady(): void {
    this.#readyMs ??= Date.now();
  }

  /** Call it just before a power failure. */
  async noteFailure(): Promise<void> {
    await this.look();
    const { dataDirectory = null, files } = this.#driver;
    const pids = await nodeProcesses(this.#driver);
    const [first] = pids;
    const readyMs = this.#readyMs;
    if (first === undefined || readyMs === null || dataDirectory === null) return;
    const changed = (await this.#driver.changedFiles?.().catch(() => null)) ?? [];
    const [onDisk, log] = [dataDirectory, files.log].map(statOrNull);
    for (const path of new Set([...pids.flatMap(writablePaths), ...changed])) {
      const file = withoutState.test(path) ? null : statOrNull(`/proc/${first}/root${path}`);
      if (file === null || !file.isFile() || file.size === 0 || file.mtimeMs <= readyMs) continue;
      const identity = identityOf(file);
      const isSpared = file.dev !== onDisk?.dev && !(log && identity === identityOf(log));
      if (isSpared && this.#written.get(path)?.identity !== identity)
        this.#written.set(path, { identity, failureMs: Math.max(Date.now(), file.atimeMs) });
    }
  }

  /** Looks whether the running node has read one of those files. */
  async look(): Promise<void> {
    if (this.#written.size === 0 || this.path !== null) return;
    const [pid] = await nodeProcesses(this.#driver);
    for (const [path, { identity, failureMs }] of this.#written) {
      const file = pid === undefined ? null : statOrNull(`/proc/${pid}/root${path}`);
      if (file !== null && identityOf(file) === identity && file.atimeMs > failureMs) this.path ??= path;
    }
  }
}

/** The standard output and the standard error are left out. */
function writablePaths(pid: number): readonly string[] {
  return [...openPaths(pid)].flatMap(([descriptor, path]) => {
    const flags = /^flags:\s+(\d+)/m.exec(fileTextOrNull(`/proc/${pid}/fdinfo/${descriptor}`) ?? '')?.[1] ?? '0';
    return descriptor > 2 && path.startsWith('/') && Number.parseInt(flags, 8) % 4 !== 0 ? [path] : [];
  });
}

/** A new file may get the inode of a removed one, but not its time of birth. A container gets another device at each start. */
function identityOf({ ino, birthtimeMs }: Stats): string {
  return `${ino} ${birthtimeMs}`;
}

function statOrNull(path: string): Stats | null {
  return orElse(() => statSync(path), null);
}
