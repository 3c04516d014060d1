import { appendFileSync, existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileTextOrNull, jsonOrNull, makeFolder } from '#foundation';
import { listInIndex } from '../report/store-index.ts';
import { makeStore } from '../run/make-store.ts';
import { readJson, writeJson } from '../run/run-store.ts';
import type { NightRecord, NightSummary } from './night.ts';
import { indexedNight, indexOfNights, junitXml, summaryMarkdown } from './night-reports.ts';

const nightsName = 'nights';
/** Ends the directory name of a night that did not start. */
const notStartedSuffix = '_not-started';

/** The nights of a store, one directory each, named after their start time. */
export class NightFiles {
  readonly directory: string;
  readonly #store: string;

  private constructor(store: string, name: string) {
    this.#store = store;
    this.directory = join(store, nightsName, name);
  }

  /** Resumes the interrupted night if its suite is the same. Otherwise opens a new night that begins at `now`. */
  static open(store: string, suiteText: string, now: Date): NightFiles {
    removeNotStarted(store);
    const [last] = namesIn(store);
    if (last !== undefined) {
      const files = new NightFiles(store, last);
      const isOpen = !existsSync(join(files.directory, 'summary.json'));
      if (isOpen && fileTextOrNull(files.suitePath) === suiteText) return files;
    }
    const files = new NightFiles(store, nameAt(now));
    makeStore(store);
    makeFolder(files.directory);
    writeFileSync(files.suitePath, suiteText);
    writeFileSync(join(files.directory, 'night.jsonl'), '');
    return files;
  }

  /**
   * Records that a night did not start, so that the newest summary of the store is not that of an earlier night. The record stays until
   * the next night opens. A store without nights is left alone.
   */
  static recordNotStarted(store: string, reason: string, now: Date): void {
    if (namesIn(store).length === 0) return;
    removeNotStarted(store);
    const summary: NightSummary = {
      version: 1,
      startedAt: now.toISOString(),
      tookMs: 0,
      verdict: 'red',
      reasons: [`the nightly run did not start: ${reason}`],
      findings: [],
      gone: [],
      records: [],
    };
    const { directory } = new NightFiles(store, `${nameAt(now)}${notStartedSuffix}`);
    mkdirSync(directory);
    writeFileSync(join(directory, 'summary.md'), summaryMarkdown(summary));
    writeFileSync(join(store, nightsName, 'index.html'), indexOfNights([summary, ...summariesIn(store)]));
    listInIndex(store, directory, indexedNight(summary));
  }

  /** The last night of a store; null: there is none. */
  static last(store: string): NightFiles | null {
    const [last] = namesIn(store);
    return last === undefined ? null : new NightFiles(store, last);
  }

  get hasStarted(): boolean {
    return !this.directory.endsWith(notStartedSuffix);
  }

  get suitePath(): string {
    return join(this.directory, 'suite.yaml');
  }

  /** Null if the night is unfinished. */
  get summary(): NightSummary | null {
    return readNight(this.directory);
  }

  /** The commands that have ended so far. An incomplete line is skipped. */
  get records(): readonly NightRecord[] {
    const lines = (fileTextOrNull(join(this.directory, 'night.jsonl')) ?? '').split('\n');
    return lines.flatMap((line) => (jsonOrNull(line) as NightRecord | null) ?? []);
  }

  /** The summaries of earlier nights, newest first. */
  get earlier(): readonly NightSummary[] {
    return summariesIn(this.#store).slice(this.summary === null ? 0 : 1);
  }

  add(record: NightRecord): void {
    appendFileSync(join(this.directory, 'night.jsonl'), `${JSON.stringify(record)}\n`);
  }

  /** Writes the results of the night, and the page of all nights. */
  finish(summary: NightSummary): void {
    writeJson(join(this.directory, 'summary.json'), summary);
    writeFileSync(join(this.directory, 'junit.xml'), junitXml(summary));
    writeFileSync(join(this.directory, 'summary.md'), summaryMarkdown(summary));
    writeFileSync(join(this.#store, nightsName, 'index.html'), indexOfNights(summariesIn(this.#store)));
    // Earlier releases did not list their nights.
    for (const name of namesIn(this.#store)) {
      const directory = join(this.#store, nightsName, name);
      const night = readNight(directory);
      if (night !== null) listInIndex(this.#store, directory, indexedNight(night));
    }
  }

  /** Removes the files of passed runs, the oldest first, until all runs of the night take at most `bytes`. */
  keepWithin(bytes: number): void {
    // A valid hunt may have a finding of its baseline, and the report names that run.
    const runs = this.records.flatMap(({ directory, verdict, fingerprint }) =>
      directory === null
        ? []
        : [{ path: join(this.#store, directory), isPassed: verdict === 'valid' && fingerprint === null }],
    );
    const sizes = new Map(runs.map(({ path }) => [path, sizeOf(path)]));
    let total = [...sizes.values()].reduce((sum, size) => sum + size, 0);
    for (const { path, isPassed } of runs) {
      if (total <= bytes) return;
      if (!isPassed) continue;
      rmSync(path, { recursive: true, force: true });
      total -= sizes.get(path) ?? 0;
    }
  }
}

/** The summaries of all nights of a store, newest first. */
function summariesIn(store: string): readonly NightSummary[] {
  return namesIn(store).flatMap((name) => readNight(join(store, nightsName, name)) ?? []);
}

/** The summary in the directory of a night; null: there is none. */
export function readNight(directory: string): NightSummary | null {
  return (readJson(join(directory, 'summary.json')) as NightSummary | undefined) ?? null;
}

function nameAt(time: Date): string {
  return time.toISOString().replaceAll(/[-:]|\.\d+/g, '');
}

function removeNotStarted(store: string): void {
  for (const name of namesIn(store)) {
    if (name.endsWith(notStartedSuffix)) rmSync(join(store, nightsName, name), { recursive: true });
  }
}

function namesIn(store: string): readonly string[] {
  const folder = join(store, nightsName);
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name)
    .toSorted()
    .toReversed();
}

function sizeOf(path: string): number {
  if (!existsSync(path)) return 0;
  return readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size, 0);
}
