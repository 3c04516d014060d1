import { join, resolve } from 'node:path';
import { orElse, shownPath } from '#foundation';
import { AnswerFolder, type AnswerPlace, newDirectory, storeJson, storeText } from '#harness/stored';
import { type HuntReport } from '../../hunt/hunt-report.ts';
import { type SimOutcome, type SimScenario, scenarioText } from '../../scenario/index.ts';

/** A failing run to store. */
export type KeptRun = Readonly<{ scenario: SimScenario; outcome: SimOutcome }>;

/** The file names in the directory of a stored run. */
export const keptFiles = { scenario: 'scenario.json', outcome: 'outcome.json' } as const;

/**
 * The directory for failures of a hunt: `<store>/hunts/<time>/`, with `hunt.json` and a directory for each failing
 * seed. It is created at the first failure. For each fingerprint, only the first ten failures are stored. It never throws
 * when it cannot write, because the seed alone repeats a failure.
 */
export class HuntStore implements Disposable {
  readonly #place: AnswerPlace;
  readonly #name: string;
  #folder: AnswerFolder | null = null;
  readonly #kept = new Map<number, string>();
  readonly #alike = new Map<string, number>();

  /** Hunts with the same `key` continue each other. */
  constructor(storeDirectory: string, { startedAt, key }: Readonly<{ startedAt: string; key: string }>) {
    this.#place = { parent: join(resolve(storeDirectory), 'hunts'), file: 'hunt.json', key };
    this.#name = startedAt;
  }

  /** Takes over the directory of the same hunt that was killed after a failure, and returns its report. Null: there is none. */
  takeOver(): HuntReport | null {
    const killed = AnswerFolder.takeOver(this.#place);
    this.#folder = killed?.folder ?? null;
    return killed && (killed.report as HuntReport);
  }

  /** The directory of a seed, relative to the working directory. null: the seed was not stored. */
  directoryOf(seed: number): string | null {
    const directory = this.#kept.get(seed);
    return directory === undefined ? null : shownPath(directory);
  }

  /** Stores a failing run. False: enough others have failed in the same way. */
  keep(seed: number, { scenario, outcome }: KeptRun): boolean {
    const fingerprint = outcome.violation?.fingerprint ?? '';
    const before = this.#alike.get(fingerprint) ?? 0;
    this.#alike.set(fingerprint, before + 1);
    if (before >= alikeMax) return false;
    orElse(() => {
      this.#folder ??= AnswerFolder.create(this.#place, this.#name);
      const directory = newDirectory(this.#folder.directory, `seed-${seed}`);
      storeText(join(directory, keptFiles.scenario), scenarioText(scenario));
      storeJson(join(directory, keptFiles.outcome), outcome);
      this.#kept.set(seed, directory);
    }, undefined);
    return true;
  }

  /** Writes the report next to the stored runs, if there are any. `isUnanswered`: the next hunt has to print it if this one is killed. */
  write(report: HuntReport, isUnanswered: boolean): void {
    this.#folder?.writeReport(report, isUnanswered);
  }

  [Symbol.dispose](): void {
    this.#folder?.[Symbol.dispose]();
  }
}

const alikeMax = 10;
