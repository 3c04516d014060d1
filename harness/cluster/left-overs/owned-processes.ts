import { randomUUID } from 'node:crypto';
import { renameSync, rmSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { identifyProcess, invariant, type ProcessIdentity } from '#foundation';
import { storeText } from '#harness/stored';
import { noteOwning } from './owning-runs.ts';

/** Name of a file in a run's directory. It exists as long as the run may have live processes. */
export const ownedFileName = 'owned.jsonl';

/** The environment variable that marks every process of a run. */
export const markVariable = 'BALLOTPROOF_RUN';

/** The environment variable with the run's directory. */
export const directoryVariable = 'BALLOTPROOF_RUN_DIRECTORY';

/** The first line of the file: the controller of the run, and the mark of its processes. */
export type Claim = Readonly<{ runId: string; mark: string; controller: ProcessIdentity }>;

/** Each further line: a started process. */
export type OwnedProcess = Readonly<{ name: string; process: ProcessIdentity }>;

/**
 * Records the processes of a run in a file, in case the controller is killed. `removeLeftOvers` then finds them by their
 * recorded identity, or by the mark in their environment if they were not recorded in time. Needs /proc. Lines are written
 * immediately but not synced: the page cache survives the controller, and the processes do not survive the machine.
 */
export class OwnedProcesses implements Disposable {
  readonly #path: string;
  readonly #mark: string;

  /** Writes the first line. `runDirectory` has to exist. */
  constructor(runDirectory: string, runId: string) {
    const controller = identifyProcess(process.pid);
    invariant(controller !== null, 'this process is alive');
    this.#path = join(runDirectory, ownedFileName);
    this.#mark = `${runId}/${randomUUID()}`;
    const claim: Claim = { runId, mark: this.#mark, controller };
    storeText(`${this.#path}.new`, `${JSON.stringify(claim)}\n`, { isExact: true });
    renameSync(`${this.#path}.new`, this.#path);
    noteOwning(runDirectory, true);
  }

  /** Environment variables for every process of the run. */
  get environment(): Readonly<Record<string, string>> {
    return { [markVariable]: this.#mark, [directoryVariable]: resolve(dirname(this.#path)) };
  }

  /** Records a process that was just started. Null when it has already ended. */
  add(name: string, pid: number): ProcessIdentity | null {
    const identity = identifyProcess(pid);
    if (identity === null) return null;
    const line: OwnedProcess = { name, process: identity };
    storeText(this.#path, `${JSON.stringify(line)}\n`, { flag: 'a', isExact: true });
    return identity;
  }

  /** Removes the file, because all processes have ended. */
  [Symbol.dispose](): void {
    rmSync(this.#path, { force: true });
    noteOwning(dirname(this.#path), false);
  }
}
