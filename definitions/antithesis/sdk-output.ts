import { readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import { isFailedAssertion, type SeenAssertion } from '#checker';
import { orElse, type Secrets } from '#foundation';
import { AssertionFiles, withAssertionVariables } from '#harness/cluster';
import { NodeFiles } from '#harness/stored';
import type { CollectedAssertions, SeenSetUp } from '#interfaces';

const setUpSignal = /"antithesis_setup"\s*:\s*\{(?:.*[,\s])?"status"\s*:\s*"complete"/;

/** A moment of a run, as the sizes of the files. */
export type OutputMark = ReadonlyMap<string, number>;

/** The files to which the SDKs write: some for each service, and some for each start of a command. */
export class SdkOutput implements Disposable {
  readonly #files: AssertionFiles[] = [];
  readonly #ofDrivers: AssertionFiles[] = [];
  readonly #folders = new Set<string>();
  /** The sizes of the files when they were last searched for the signal, by path. */
  readonly #searched = new Map<string, Readonly<{ service: string; size: number }>>();
  /** Null: the first half of the test is not over. */
  #firstHalf: Readonly<{ untilNs: number; sizes: OutputMark }> | null = null;
  readonly #secrets: Secrets;

  constructor(secrets: Secrets) {
    this.#secrets = secrets;
  }

  /** Creates the files of `writer` in the directory of a service. Returns the variables that name them. */
  open(
    directory: string,
    writer: string,
    { isDriver }: Readonly<{ isDriver: boolean }> = { isDriver: false },
  ): Readonly<Record<string, string>> {
    const { assertions } = new NodeFiles(directory);
    const folder = join(assertions, writer);
    const files = new AssertionFiles({ node: basename(directory), folder, secrets: this.#secrets, isSimulated: true });
    symlinkSync('sdk.jsonl', join(folder, 'sdk.json')); // its name in older set-ups
    this.#folders.add(assertions);
    this.#files.push(files);
    if (isDriver) this.#ofDrivers.push(files);
    for (const path of files.paths) this.#searched.set(path, { service: basename(directory), size: 0 });
    return withAssertionVariables(folder);
  }

  /** The services that have written that the set-up is complete, since the last call. */
  newSignals(): readonly string[] {
    return [...this.#searched].flatMap(([path, { service, size: searched }]) => {
      const size = sizeOf(path);
      this.#searched.set(path, { service, size });
      return size !== searched && setUpSignal.test(orElse(() => readFileSync(path, 'latin1'), '')) ? service : [];
    });
  }

  mark(): OutputMark {
    return new Map([...this.#searched.keys()].map((path) => [path, sizeOf(path)]));
  }

  /** The services in which an assertion has held since `mark`. */
  heldSince(mark: OutputMark): readonly string[] {
    return [
      ...new Set(
        this.#files.flatMap((files) =>
          files
            .read(mark)
            .assertions.filter(hasHeld)
            .map(({ node }) => node),
        ),
      ),
    ];
  }

  endFirstHalf(untilNs: number): void {
    this.#firstHalf = { untilNs, sizes: this.mark() };
  }

  secondHalf(): NonNullable<SeenSetUp['secondHalf']> {
    const { untilNs: fromNs = 0, sizes } = this.#firstHalf ?? {};
    return { fromNs, hasDriverAssertion: this.#ofDrivers.some((files) => files.read(sizes).assertions.some(hasHeld)) };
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

function hasHeld(seen: SeenAssertion): boolean {
  return seen.result === 'true' && !isFailedAssertion(seen);
}

function sizeOf(path: string): number {
  return statSync(path, { throwIfNoEntry: false })?.size ?? 0;
}

function firstOfEach<Item>(items: readonly Item[], keyOf: (item: Item) => string): readonly Item[] {
  return [...Map.groupBy(items, keyOf).values()].flatMap((group) => group.slice(0, 1));
}
