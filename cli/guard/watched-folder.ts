import { closeSync, constants, fstatSync, openSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { orElse } from '#foundation';

/** Notices that a folder was deleted or moved, also if a new one has taken its place. The folder may appear later. */
export class WatchedFolder implements Disposable {
  readonly path: string;
  /** While it is open, no new folder gets its inode. */
  #descriptor: number | null = null;

  constructor(path: string) {
    this.path = resolve(path);
    this.isGone();
  }

  isGone(): boolean {
    this.#descriptor ??= orElse(() => openSync(this.path, constants.O_DIRECTORY), null);
    const descriptor = this.#descriptor;
    if (descriptor === null) return false;
    const isReplaced = (): boolean => statSync(this.path, { throwIfNoEntry: false })?.ino !== fstatSync(descriptor).ino;
    return orElse(isReplaced, false);
  }

  [Symbol.dispose](): void {
    if (this.#descriptor !== null) closeSync(this.#descriptor);
  }
}
