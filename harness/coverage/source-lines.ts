import { fileHash } from '#foundation';
import type { CoverageOption } from '#harness/plan';
import { lastAtMost } from '#simulator';
import type { Blocks } from './blocks.ts';
import { cachedBlocks } from './cached-blocks.ts';
import { interpreters } from './coverage.ts';

/** Finds the source lines of addresses in the programs of a run. It uses the lists of the coverage, and sets no breakpoint. */
export class SourceLines {
  readonly #byName = new Map<string, Promise<void>>();
  readonly #listed = new Map<string, Blocks | null>();

  /** Give this to a simulation, because a program can be read only while it runs. */
  readonly option: CoverageOption = async ({ name, path, classPath }, abandon) => {
    // A JVM tells the lines itself.
    if (classPath !== undefined) return { id: name, addresses: new Int32Array() };
    const list = async (): Promise<Blocks | null> => {
      const hash = await fileHash(path);
      return hash === null ? null : cachedBlocks(path, hash, abandon);
    };
    // One run lists at a time. If it is aborted, the next one begins again.
    const listing = Promise.resolve(this.#byName.get(name)).then(async () => {
      if (this.#listed.has(name) || interpreters.test(name)) return;
      const blocks = await list().catch(() => null);
      if (blocks !== null || !abandon.aborted) this.#listed.set(name, blocks);
    });
    this.#byName.set(name, listing);
    await listing;
    return { id: name, addresses: new Int32Array() };
  };

  /** `address` is counted from the entry point. Null: the code there has no lines. */
  at(program: string, address: number): Readonly<{ file: string; line: number }> | null {
    const blocks = this.#listed.get(program);
    if (blocks?.unit !== 'line') return null;
    const { addresses, ends = new Int32Array() } = blocks;
    const row = lastAtMost(addresses, address);
    // The nearest row may belong to another function, if this one was built without debug information.
    if (lastAtMost(ends, address) !== lastAtMost(ends, addresses[row] ?? address)) return null;
    const block = blocks.blockAt[row] ?? -1;
    const file = blocks.files.find(({ first, end }) => first <= block && block < end);
    const line = blocks.lines[block];
    return file === undefined || line === undefined ? null : { file: file.path, line };
  }
}
