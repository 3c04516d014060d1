import { existsSync, readdirSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { timeStamp, UsageError } from '#foundation';
import { newDirectory } from '#harness/stored';
import { CommandGuard } from '../guard/command-guard.ts';

/** The folder in STORE/checks that has the files of a trial. */
export class CheckFolder {
  readonly #checks: string;
  /** The folders above it that did not exist before. */
  readonly #created: readonly string[];

  constructor(store: string) {
    this.#checks = resolve(store, 'checks');
    this.#created = [this.#checks, resolve(store)].filter((folder) => !existsSync(folder));
  }

  /** Returns its path. Its name is also the id of the containers, so it differs from those in other stores. @throws UsageError */
  create(): string {
    try {
      return newDirectory(this.#checks, `${timeStamp(new Date())}-${process.pid}`);
    } catch (error) {
      throw new UsageError(`cannot create a folder in ${this.#checks}; choose another --store.`, { cause: error });
    }
  }

  /** Also removes the folders that were created for it. */
  remove(directory: string): void {
    rmSync(directory, { recursive: true, force: true });
    CommandGuard.current?.releaseStore();
    for (const folder of this.#created)
      if (readdirSync(folder).every((entry) => entry === '.gitignore')) rmSync(folder, { recursive: true });
  }
}
