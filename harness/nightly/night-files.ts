import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { basename, join } from 'node:path';
import { claimFolder, fileTextOrNull, hasLivingOwner, jsonOrNull, makeFolder, orElse, UsageError } from '#foundation';
import { listInIndex } from '#harness/report';
import { makeStore, storeEssential, storeText } from '#harness/stored';
import { nextName, timeOfName } from './adapters/night-names.ts';
import type { Bug, Ledger } from './ledger/bug.ts';
import { ledgerOfNights } from './ledger/stored-ledger.ts';
import { type NightSummary, type Shard, wholeSuite } from './night.ts';
import { NightJournal } from './night-journal.ts';
import { junitXml } from './night-junit.ts';
import { summaryMarkdown } from './night-markdown.ts';
import { indexedNight, indexOfNights } from './night-page.ts';
import { journalName, type ReadSource, readNight, readSource, summaryName } from './read-night.ts';

const nightsName = 'nights';
/** The page shows so many nights. */
const nightsShownMax = 30;
/** Ends the directory name of a night that did not start. */
const notStartedSuffix = '_not-started';

/** The content of `shard.json`. `isMerged`: `nightly merge` has made the night. */
type Part = Shard & Readonly<{ isMerged?: boolean }>;

/** What earlier nights leave to a night. */
type Earlier = Readonly<{
  ledger: Ledger;
  /** Whether there are none. */
  isNone: boolean;
  /** The findings of the last one, if it was killed before it gave its answer. */
  unanswered: NightSummary['findings'];
  /** A sentence for each file that cannot be read. With those that are `lost`, the ledger may lack a bug. */
  damaged: readonly string[];
  lost: readonly string[];
}>;

/** The nights of a store, one directory each, named after their start time. */
export class NightFiles {
  readonly directory: string;
  readonly store: string;
  readonly journal: NightJournal;
  #earlier: Earlier | undefined;

  private constructor(store: string, name: string) {
    this.store = store;
    this.directory = join(store, nightsName, name);
    this.journal = new NightJournal(join(this.directory, journalName));
  }

  /** Makes this process the only one that writes nights to the store. @throws UsageError if another one does */
  static claim(store: string): Disposable {
    makeStore(store);
    makeFolder(join(store, nightsName));
    const claim = claimFolder(join(store, nightsName));
    if (claim === null) throw stillRunning(store);
    removeNotStarted(store);
    return claim;
  }

  /** It writes nothing. @throws UsageError if a night runs in the store */
  static refuseRunning(store: string): void {
    if (hasLivingOwner(join(store, nightsName))) throw stillRunning(store);
  }

  /** Begins a night in a folder of its own. */
  static create(store: string, suiteText: string, now: Date): NightFiles {
    const files = new NightFiles(store, nextName(namesIn(store), now));
    makeFolder(files.directory);
    try {
      storeText(files.suitePath, suiteText, { isExact: true });
      storeText(files.journal.path, '');
    } catch (error) {
      rmSync(files.directory, { recursive: true, force: true });
      throw error;
    }
    return files;
  }

  /** The last night before one of this shard, if it has not reached its end. A CI cache keeps only summaries, which cannot be continued. */
  static unfinished(store: string, shard: Shard): NightFiles | null {
    const last = NightFiles.all(store).find((night) => !areBeside(night.#part, shard));
    if (last === undefined || !existsSync(last.journal.path) || last.#part?.isMerged === true) return null;
    const { summary } = last;
    const isOver = summary === null ? existsSync(join(last.directory, summaryName)) : summary.isUnfinished !== true;
    return isOver ? null : last;
  }

  /**
   * Records that a night did not start, so that the newest summary of the store is not that of an earlier night. The record stays until
   * the next night opens. A store without nights is left alone.
   */
  static recordNotStarted(store: string, reason: string, now: Date): void {
    if (namesIn(store).length === 0) return;
    using _ = NightFiles.claim(store);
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
    const { directory } = new NightFiles(store, `${nextName(namesIn(store), now)}${notStartedSuffix}`);
    mkdirSync(directory);
    storeText(join(directory, 'summary.md'), summaryMarkdown(summary));
    storeText(join(store, nightsName, 'index.html'), indexOfNights(shownNights(store, summary), store));
    listInIndex(store, directory, indexedNight(summary, store));
  }

  /** The nights of a store, newest first. */
  static all(store: string): readonly NightFiles[] {
    return namesIn(store).map((name) => new NightFiles(store, name));
  }

  /** A kill or a full disk may have left a folder before the night had its journal. */
  get hasStarted(): boolean {
    const names = orElse(() => readdirSync(this.directory), []);
    return !this.directory.endsWith(notStartedSuffix) && names.some((name) => name !== basename(this.suitePath));
  }

  /** The nights that this one follows, newest first. Their summaries are read only on demand. */
  *before(): Generator<NightFiles> {
    const own = this.#part ?? wholeSuite;
    for (const night of NightFiles.all(this.store)) {
      const isEarlier = night.directory < this.directory && timeOfName(basename(night.directory)) !== null;
      if (isEarlier && night.hasStarted && !areBeside(night.#part, own)) yield night;
    }
  }

  get suitePath(): string {
    return join(this.directory, 'suite.yaml');
  }

  get suiteText(): string | null {
    return fileTextOrNull(this.suitePath);
  }

  /** Null: the night has ended before it stored that. */
  get shard(): Shard | null {
    const own = this.#part;
    return own && { part: own.part, parts: own.parts };
  }

  get #part(): Part | null {
    const stored = jsonOrNull(fileTextOrNull(join(this.directory, 'shard.json')) ?? '') as Part | null;
    return stored ?? this.summary?.shard ?? null;
  }

  /** Null if the night has written none yet. */
  get summary(): NightSummary | null {
    return readNight(this.directory);
  }

  /** It is read once. */
  get earlier(): Earlier {
    this.#earlier ??= this.#readEarlier();
    return this.#earlier;
  }

  /** Where this night keeps the test file of a bug. */
  testPath({ id }: Pick<Bug, 'id'>): string {
    return join(this.directory, `bug-${id}.yaml`);
  }

  /** Those of fixed bugs too, so that the newest night has all. False: the disk has refused one. */
  writeTests(bugs: readonly Bug[]): boolean {
    return bugs.every(
      (bug) => bug.test === null || storeEssential(this.testPath(bug), bug.test.text, { isExact: true }),
    );
  }

  /** Stores which part of the suite the night has. */
  markAs(part: Part): void {
    storeEssential(join(this.directory, 'shard.json'), JSON.stringify(part));
  }

  /** False: the disk has refused one. `usesReserve`: whether they may use up the reserved room, which is for the last reports. */
  writeReports(summary: NightSummary, { usesReserve }: Readonly<{ usesReserve: boolean }>): boolean {
    const room = usesReserve ? this.directory : join(this.store, nightsName);
    // The last one marks the night as finished, so a kill between them leaves a night that can be continued.
    const texts = {
      'summary.md': summaryMarkdown(summary, this.store, (bug) => this.testPath(bug)),
      'junit.xml': junitXml(summary, this.store),
      [summaryName]: `${JSON.stringify(summary, null, 2)}\n`,
    };
    return Object.entries(texts)
      .map(([name, text]) => storeEssential(join(this.directory, name), text, { room }))
      .every(Boolean);
  }

  /** Writes the reports of the night, and the page of all nights. False: one could not be written. */
  finish(summary: NightSummary): boolean {
    const hasReports = this.writeReports(summary, { usesReserve: true });
    const hasTests = this.writeTests(summary.bugs ?? []);
    return orElse(() => this.#writePages(), false) && hasTests && hasReports;
  }

  #readEarlier(): Earlier {
    const { parts } = this.#part ?? wholeSuite;
    const needed: ReadSource[] = [];
    let unanswered: Earlier['unanswered'] | undefined;
    for (const night of this.before()) {
      const { summary } = night;
      needed.push(readSource(night.directory, this.store, summary));
      if (summary !== null) unanswered ??= summary.isUnanswered === true ? summary.findings : [];
      // A ledger has all that came before it, unless it is that of another split of the suite.
      if (summary?.bugs && summary.isUnanswered !== true && night.#part?.parts === parts) break;
    }
    return {
      ledger: ledgerOfNights(needed.map(({ source }) => source).toReversed()),
      isNone: needed.length === 0,
      unanswered: unanswered ?? [],
      damaged: needed.flatMap(({ damage }) => damage ?? []),
      lost: needed.flatMap(({ damage, isLost }) => (isLost ? (damage ?? []) : [])),
    };
  }

  #writePages(): boolean {
    const { store } = this;
    const page = indexOfNights(shownNights(store), store);
    return storeEssential(join(store, nightsName, 'index.html'), page, { room: this.directory });
  }
}

/** The latest nights of a store, newest first. A CI cache keeps only the summaries, so each gets its entry in the index of the store again. */
function* shownNights(store: string, unstored?: NightSummary): Generator<NightSummary> {
  if (unstored !== undefined) yield unstored;
  for (const { directory, summary } of NightFiles.all(store).slice(0, nightsShownMax)) {
    if (summary === null) continue;
    listInIndex(store, directory, indexedNight(summary, store));
    yield summary;
  }
}

/** Whether two nights are different parts of one suite, or a part and the merged whole. Then neither follows the other. */
function areBeside(one: Part | null, other: Part): boolean {
  if (one === null) return false;
  if (one.isMerged === true || other.isMerged === true) return one.parts !== other.parts;
  return one.parts === other.parts && one.part !== other.part;
}

function stillRunning(store: string): UsageError {
  return new UsageError(`another nightly run is running in ${store}; wait for its end, or give each its own --store.`);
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
