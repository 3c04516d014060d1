import { statSync } from 'node:fs';
import type { NodeFiles } from '#harness/stored';
import type { Command } from '#interfaces';

/** Checks that each start of a node gets the data directory of the one before. It reads the command, and not the harness's own records. */
export class DataWitness {
  readonly #files: NodeFiles;
  /** The paths in the node's directory that its first command names. */
  #first: readonly string[] | null = null;
  #left: string | null = null;

  constructor(files: NodeFiles) {
    this.#files = files;
  }

  /** Notes the directory that the node leaves behind. Its own command may have replaced it. */
  nodeEnded(): void {
    this.#left = identityOf(this.#files.data);
  }

  /** Whether this start gets the same directory. */
  isSame({ args, env }: Command): boolean {
    const [, ...after] = [...args, ...Object.values(env)].join(' ').split(this.#files.directory);
    const paths = after.map((text) => `${/^[^\s'";,]*/.exec(text)?.[0]}/`);
    const first = (this.#first ??= paths);
    const left = this.#left;
    this.#left = null;
    // A command may name other files in the directory when it restarts.
    const isShared = first.some((one) => paths.some((other) => one.startsWith(other) || other.startsWith(one)));
    return (left === null || left === identityOf(this.#files.data)) && (isShared || first.length === 0);
  }
}

/** Null: there is no such directory. A new one may get the inode of a removed one, but not its time of birth. */
function identityOf(directory: string): string | null {
  const stat = statSync(directory, { throwIfNoEntry: false });
  return stat === undefined ? null : `${stat.ino} ${stat.birthtimeMs}`;
}
