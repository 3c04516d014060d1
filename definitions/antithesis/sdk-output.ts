import { readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { SeenAssertion } from '#checker';
import { orElse } from '#foundation';
import { AssertionFiles, assertionFileNames, assertionVariables, NodeFiles } from '#harness/environments';

const setUpSignal = /"antithesis_setup"\s*:\s*\{(?:.*[,\s])?"status"\s*:\s*"complete"/;

/**
 * The files to which the SDKs write: a pair for each service, and one for each start of a command. The simulator lets programs only append
 * to them, because each program with an SDK would erase the lines of the one before.
 */
export class SdkOutput implements Disposable {
  readonly #files: AssertionFiles[] = [];
  readonly #folders = new Set<string>();
  /** The sizes of the files when they were last searched for the signal, by path. */
  readonly #searched = new Map<string, number>();

  /** Creates the files of `writer` in the directory of a service. Returns the variables that name them. */
  open(directory: string, writer: string): Readonly<Record<string, string>> {
    const { assertions } = new NodeFiles(directory);
    const folder = join(assertions, writer);
    this.#folders.add(assertions);
    this.#files.push(new AssertionFiles(basename(directory), folder, {}));
    for (const name of assertionFileNames) this.#searched.set(join(folder, name), 0);
    return assertionVariables(folder);
  }

  /** Whether somebody has written that the set-up is complete, since the last call. */
  hasNewSignal(): boolean {
    return [...this.#searched].some(([path, searched]) => {
      const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
      this.#searched.set(path, size);
      return size !== searched && setUpSignal.test(orElse(() => readFileSync(path, 'latin1'), ''));
    });
  }

  /** The first of each result of each assertion in each service. */
  assertions(): readonly SeenAssertion[] {
    const seen = this.#files.flatMap((files) => {
      files.read({ renews: false });
      return files.all;
    });
    const alike = Map.groupBy(seen, ({ node, kind, result, message }) => `${node} ${kind} ${result} ${message}`);
    return [...alike.values()].flatMap((group) => group.slice(0, 1));
  }

  [Symbol.dispose](): void {
    for (const folder of this.#folders) rmSync(folder, { recursive: true, force: true });
  }
}
