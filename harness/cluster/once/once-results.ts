/** The results of `once` last only as long as this process, so no later command can get a stale one. */
import { spawn } from 'node:child_process';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { helperProgram, orElse } from '#foundation';

/** `inputs`: the real paths that the step has used, each with its `stampOf`. */
export type OnceResult = Readonly<{ inputs: ReadonlyMap<string, string> }>;

/** Shares the result of a step between all runs, until one of its inputs changes. */
export class OnceResults<Result extends OnceResult> {
  /** Null: the latest attempt has failed. */
  readonly #latest = new Map<string, Promise<Result | null>>();

  /** `key` has all that decides the result, except files. `make` gets an empty folder for it. Callers with one key take turns. */
  get(key: string, make: (folder: string) => Promise<Result>): Promise<Result> {
    const result = Promise.resolve(this.#latest.get(key) ?? null).then(async (known) => {
      if (known !== null && [...known.inputs].every(([path, stamp]) => stampOf(path) === stamp)) return known;
      const folder = mkdtempSync(join((temporary ??= temporaryFolder()), 'step-'));
      try {
        return await make(folder);
      } catch (error) {
        remove(folder);
        throw error;
      }
    });
    this.#latest.set(
      key,
      result.catch(() => null),
    );
    return result;
  }
}

/** A text that changes with the content of a file, or with the names in a folder. */
export function stampOf(path: string): string {
  return orElse(() => {
    const status = statSync(path);
    return status.isDirectory() ? readdirSync(path).join('/') : `${status.ino} ${status.size} ${status.ctimeMs}`;
  }, '');
}

let temporary: string | undefined;

/** If this process is killed, the input of a shell ends, which then removes the folder. */
function temporaryFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-once-'));
  const script = `read -r _; ${helperProgram('chmod')} -R u+rwx "$1"; ${helperProgram('rm')} -rf "$1"`;
  const args = ['-c', script, 'ballotproof-once', folder];
  spawn('/bin/sh', args, { cwd: '/', detached: true, stdio: ['pipe', 'ignore', 'ignore'] })
    .on('error', () => undefined)
    .unref();
  process.once('exit', () => remove(folder));
  return folder;
}

function remove(folder: string): void {
  orElse(() => rmSync(folder, { recursive: true, force: true }), undefined);
}
