import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CollectedNode, NodeStart, System } from '#interfaces';

/** The paths of the files of a process or container. */
export class NodeFiles {
  /** The node itself can write here. */
  readonly directory: string;
  readonly data: string;
  readonly log: string;
  readonly version: string;
  readonly mayEnd: string;
  /** The folder for the output of the Antithesis SDKs. */
  readonly assertions: string;

  /** `stored`: its folder in the store, for the files that Ballotproof writes without secrets (default: the same). */
  constructor(directory: string, stored: string = directory) {
    this.directory = directory;
    this.data = join(directory, 'data');
    this.log = join(stored, 'node.log');
    this.version = join(stored, 'version.txt');
    this.mayEnd = join(directory, 'may-end');
    this.assertions = join(directory, 'assertions');
  }

  get forStart(): Pick<NodeStart, 'directory' | 'dataDirectory' | 'logFile'> {
    return { directory: this.directory, dataDirectory: this.data, logFile: this.log };
  }

  /** Tells the launchers of the node's named processes whether a fault explains an exit. */
  expectEnd(isExpected: boolean): void {
    if (isExpected) writeFileSync(this.mayEnd, '');
    else rmSync(this.mayEnd, { force: true });
  }

  /** The files that exist after the node has ended. */
  collected(node: string, records: System['records']): CollectedNode {
    const recorded = (name?: string): string | null =>
      name === undefined ? null : pathIfThere(join(this.directory, name));
    return {
      node,
      journal: recorded(records?.journal),
      trace: recorded(records?.trace),
      log: pathIfThere(this.log),
      ...(existsSync(this.version) && { version: this.version }),
    };
  }
}

function pathIfThere(path: string): string | null {
  return existsSync(path) ? path : null;
}
