import { statSync } from 'node:fs';
import type { Launch } from './launch.ts';

/** Checks that each start of a node gets the data directory of the one before. It reads the command, and not the harness's own records. */
export class DataWitness {
  readonly #nodeDirectory: string;
  #first: Readonly<{ data: string; paths: readonly string[] }> | null = null;
  #left: string | null = null;

  constructor(nodeDirectory: string) {
    this.#nodeDirectory = nodeDirectory;
  }

  /** Notes the directory that the node leaves behind. Its own command may have replaced it. */
  nodeEnded(): void {
    this.#left = this.#first === null ? null : identityOf(this.#first.data);
  }

  /** Whether this start gets the same directory. */
  isSame({ data, args, env }: Launch): boolean {
    const [, ...after] = [...args, ...Object.values(env)].join(' ').split(this.#nodeDirectory);
    const paths = after.map((text) => `${/^[^\s'";,]*/.exec(text)?.[0]}/`);
    const first = (this.#first ??= { data, paths });
    const left = this.#left;
    this.#left = null;
    // A command may name other files in the directory when it restarts.
    const isShared = first.paths.some((one) => paths.some((other) => one.startsWith(other) || other.startsWith(one)));
    return (
      data === first.data && (left === null || left === identityOf(data)) && (isShared || first.paths.length === 0)
    );
  }
}

/** Null: there is no such directory. A new one may get the inode of a removed one, but not its time of birth. */
function identityOf(directory: string): string | null {
  const stat = statSync(directory, { throwIfNoEntry: false });
  return stat === undefined ? null : `${stat.ino} ${stat.birthtimeMs}`;
}
