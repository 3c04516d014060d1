import { readFileSync, rmSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isFailedAssertion } from '#checker';
import { orElse } from '#foundation';
import { AssertionFiles, NodeFiles, withAssertionVariables } from '#harness/environments';
import type { CollectedAssertions, SeenSetUp } from '#interfaces';

const setUpSignal = /"antithesis_setup"\s*:\s*\{(?:.*[,\s])?"status"\s*:\s*"complete"/;

/** The files to which the SDKs write: some for each service, and some for each start of a command. */
export class SdkOutput implements Disposable {
  readonly #files: AssertionFiles[] = [];
  readonly #ofDrivers: AssertionFiles[] = [];
  readonly #folders = new Set<string>();
  /** The sizes of the files when they were last searched for the signal, by path. */
  readonly #searched = new Map<string, number>();
  /** The sizes of the drivers' files after the first half of the test; null: it is not over. */
  #firstHalf: Readonly<{ untilNs: number; sizes: ReadonlyMap<string, number> }> | null = null;

  /** Creates the files of `writer` in the directory of a service. Returns the variables that name them. */
  open(
    directory: string,
    writer: string,
    { isDriver }: Readonly<{ isDriver: boolean }> = { isDriver: false },
  ): Readonly<Record<string, string>> {
    const { assertions } = new NodeFiles(directory);
    const folder = join(assertions, writer);
    const files = new AssertionFiles({ node: basename(directory), folder, secrets: {}, isSimulated: true });
    this.#folders.add(assertions);
    this.#files.push(files);
    if (isDriver) this.#ofDrivers.push(files);
    for (const path of files.paths) this.#searched.set(path, 0);
    return withAssertionVariables(folder);
  }

  /** Whether somebody has written that the set-up is complete, since the last call. */
  hasNewSignal(): boolean {
    return [...this.#searched].some(([path, searched]) => {
      const size = sizeOf(path);
      this.#searched.set(path, size);
      return size !== searched && setUpSignal.test(orElse(() => readFileSync(path, 'latin1'), ''));
    });
  }

  endFirstHalf(untilNs: number): void {
    const paths = this.#ofDrivers.flatMap((files) => files.paths);
    this.#firstHalf = { untilNs, sizes: new Map(paths.map((path) => [path, sizeOf(path)])) };
  }

  secondHalf(): NonNullable<SeenSetUp['secondHalf']> {
    const { untilNs: fromNs = 0, sizes } = this.#firstHalf ?? {};
    const late = this.#ofDrivers.flatMap((files) => files.read(sizes).assertions);
    return { fromNs, hasDriverAssertion: late.some((seen) => seen.result === 'true' && !isFailedAssertion(seen)) };
  }

  /** The first of each result of each assertion, and of each kind of gap, in each service. */
  collect(): CollectedAssertions {
    const all = this.#files.map((files) => files.read());
    return {
      assertions: firstOfEach(
        all.flatMap(({ assertions }) => assertions),
        ({ node, kind, result, message }) => `${node} ${kind} ${result} ${message}`,
      ),
      assertionGaps: firstOfEach(
        all.flatMap(({ assertionGaps }) => assertionGaps),
        ({ node, code }) => `${node} ${code}`,
      ),
    };
  }

  [Symbol.dispose](): void {
    for (const folder of this.#folders) rmSync(folder, { recursive: true, force: true });
  }
}

function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}

function firstOfEach<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap((group) => group.slice(0, 1));
}
