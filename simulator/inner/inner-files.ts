/** `node:fs/promises` for the inner controller. Node's own threads have the mounts of no run, and would answer at a real time. */

import fs from 'node:fs';
import { getSystemErrorName } from 'node:util';
import type { Disk } from '../disk/disk.ts';
import { wholeFile } from '../disk/file-content.ts';
import { nodePlaces } from '../places.ts';
import { Descriptor } from '../processes/descriptor.ts';
import { admitWrite } from '../system-calls/file-writes.ts';
import { runningSync } from '../system-calls/syncs.ts';
import type { InnerController } from './inner-controller.ts';

type Call = (...values: readonly unknown[]) => unknown;

/** The functions that are served, each with the number of jobs that Node needs for it. Other callbacks may run between two jobs. */
export const jobsOfFunction: Readonly<Record<string, number>> = {
  readFile: 4,
  readdir: 1,
  rm: 3,
  stat: 1,
  truncate: 3,
};

/** Calls the synchronous form of a function of `jobsOfFunction`. */
export async function callInPool(
  controller: InnerController,
  name: string,
  values: readonly unknown[],
): Promise<unknown> {
  const result = await controller.inPool(() => (Reflect.get(fs, `${name}Sync`) as Call)(...values));
  for (let jobs = 1; jobs < (jobsOfFunction[name] ?? 1); jobs += 1) await controller.inPool(() => undefined);
  return result;
}

/** As much of a `FileHandle` as the controller uses. As in `diskOf`, only the probe of a disk meets the faults of that disk. */
export class InnerFile {
  readonly #controller: InnerController;
  readonly #descriptor: number;
  /** Null: the file is no probe. */
  readonly #disk: Disk | null;

  static open(controller: InnerController, path: string, flags: string): Promise<InnerFile> {
    return controller.inPool(() => new InnerFile(controller, path, flags));
  }

  private constructor(controller: InnerController, path: string, flags: string) {
    this.#controller = controller;
    this.#descriptor = fs.openSync(path, flags);
    this.#disk = controller.world.nodes.find(({ name }) => nodePlaces(name).diskProbe === path)?.disk ?? null;
  }

  stat(): Promise<fs.Stats> {
    return this.#controller.inPool(() => fs.fstatSync(this.#descriptor));
  }

  read(buffer: Buffer, from: number, size: number, at: number): Promise<Readonly<{ bytesRead: number }>> {
    return this.#controller.inPool(() => ({ bytesRead: fs.readSync(this.#descriptor, buffer, from, size, at) }));
  }

  write(bytes: Buffer, from: number = 0, size: number = bytes.length, at: number = 0): Promise<void> {
    const write = (): number => fs.writeSync(this.#descriptor, bytes, from, size, at);
    return this.#controller.inPool(() => {
      const disk = this.#disk;
      if (disk === null) return void write();
      const file = new Descriptor(this.#descriptor);
      throwIfFailed(admitWrite(disk, file, { from: at, length: size, mayBeShort: false }).error);
      disk.unsynced(file).write({ from: at, to: at + size }, write);
    });
  }

  datasync(): Promise<void> {
    const disk = this.#disk;
    if (disk === null) return this.#controller.inPool(() => undefined);
    const request = { parts: [{ inode: fs.fstatSync(this.#descriptor).ino, range: wholeFile }], isDataOnly: true };
    let sync: ReturnType<typeof runningSync>;
    const begin = (): number => {
      sync = runningSync(disk, request, disk.beginSync(request));
      return sync.ns;
    };
    return this.#controller.inPool(() => throwIfFailed(sync.finish()), begin);
  }

  close(): Promise<void> {
    return this.#controller.inPool(() => fs.closeSync(this.#descriptor));
  }
}

function throwIfFailed(error: number): void {
  if (error === 0) return;
  const code = getSystemErrorName(-error);
  throw Object.assign(new Error(code), { code });
}
