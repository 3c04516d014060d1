import { writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { type HuntReport, type SimOutcome, type SimScenario, scenarioText } from '#cluster-node/simulator';
import { OperatingError } from '#foundation';
import { newDirectory, writeJson } from '#harness/run';

/** A failing run to store. */
export type KeptRun = Readonly<{ scenario: SimScenario; outcome: SimOutcome }>;

/** The file names in the directory of a stored run. */
export const keptFiles = { scenario: 'scenario.json', outcome: 'outcome.json' } as const;

/**
 * The directory for failures of a hunt: `<store>/hunts/<time>/`, with `hunt.json` and a directory for each failing
 * seed. It is created at the first failure. For each fingerprint, only the first ten failures are stored.
 */
export class HuntStore {
  readonly #parent: string;
  readonly #name: string;
  #directory: string | null = null;
  readonly #kept = new Map<number, string>();
  readonly #alike = new Map<string, number>();

  constructor(storeDirectory: string, startedAt: string) {
    this.#parent = join(resolve(storeDirectory), 'hunts');
    this.#name = startedAt;
  }

  /** The directory of a seed, relative to the working directory. null: the seed was not stored. */
  directoryOf(seed: number): string | null {
    const directory = this.#kept.get(seed);
    return directory === undefined ? null : shownPath(directory);
  }

  /** @throws OperatingError STORE_NOT_WRITABLE */
  keep(seed: number, { scenario, outcome }: KeptRun): void {
    const fingerprint = outcome.violation?.fingerprint ?? '';
    const before = this.#alike.get(fingerprint) ?? 0;
    this.#alike.set(fingerprint, before + 1);
    if (before >= alikeMax) return;
    this.#write((hunt) => {
      const directory = newDirectory(hunt, `seed-${seed}`);
      writeFileSync(join(directory, keptFiles.scenario), scenarioText(scenario));
      writeJson(join(directory, keptFiles.outcome), outcome);
      this.#kept.set(seed, directory);
    });
  }

  /** Writes the report next to the stored runs, if there are any. */
  finish(report: HuntReport): void {
    if (this.#directory !== null) this.#write((hunt) => writeJson(join(hunt, 'hunt.json'), report));
  }

  #write(write: (directory: string) => void): void {
    try {
      this.#directory ??= newDirectory(this.#parent, this.#name);
      write(this.#directory);
    } catch (error) {
      throw new OperatingError('STORE_NOT_WRITABLE', `cannot write to ${this.#parent}; choose another --store.`, {
        cause: error,
      });
    }
  }
}

const alikeMax = 10;

/** `path` relative to the working directory, if it is inside it. */
export function shownPath(path: string): string {
  const short = relative(process.cwd(), path);
  return short.startsWith('..') ? path : short;
}
