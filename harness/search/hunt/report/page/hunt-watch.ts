import { rmSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { errorLine, lacksRoom, orElse } from '#foundation';
import { listInIndex } from '#harness/report';
import type { TestRunner } from '#harness/run';
import { storeEssential, storeWhole } from '#harness/stored';
import type { HuntedSystem } from '../hunt-report.ts';
import { resultTexts } from '../hunt-text.ts';
import { huntPage } from './hunt-page.ts';
import { type Outlook, outlookOf, Timeline, type TimelinePoint } from './timeline.ts';

/** The output of `hunt --system X --json`, and the content of `hunt.json`. `title`: the system and the environment. `page` null: it has none. */
export type WatchedHunt = HuntedSystem &
  Readonly<{ title: string; timeline: readonly TimelinePoint[]; outlook: Outlook; page: string | null }>;

export type HuntWatchParts = Readonly<{
  title: string;
  runner: Pick<TestRunner, 'say' | 'show'>;
  store: string;
  timeLimitMs: number | null;
  /** The folder of the hunt; null: it has none. */
  directory: string | null;
  /** The report on the runs so far. */
  reportNow: () => HuntedSystem;
}>;

const lookEveryMs = 500;
/** An update may take this share of the time. */
const updateShare = 1 / 50;
/** Even without news, so that the page can tell a slow run from a killed hunt. */
const updateMsMax = 30_000;

/** Keeps the page of a hunt and its progress current, and adds to its report how it went over time. */
export class HuntWatch implements Disposable {
  readonly #parts: HuntWatchParts;
  readonly #startedAt = new Date();
  readonly #startMs = performance.now();
  readonly #timeline = new Timeline();
  readonly #suspected = new Map<number, string>();
  readonly #timer = setInterval(() => this.#look(), lookEveryMs).unref();
  #directory: string | null;
  #hasNews = true;
  #isFinished = false;
  #updatedMs = 0;
  #restMs = 0;

  constructor(parts: HuntWatchParts) {
    const { runner, timeLimitMs, directory } = parts;
    this.#parts = parts;
    runner.show?.({ timeLimitMs });
    this.#directory = directory;
    this.#look();
    if (this.#directory !== null) runner.say(`page: ${join(this.#directory, 'hunt.html')}`);
  }

  /** A run has failed, and now runs again. */
  suspect(run: number, sentence: string): void {
    this.#suspected.set(run, sentence);
    this.#hasNews = true;
  }

  add(point: Omit<TimelinePoint, 'atMs'>): void {
    this.#timeline.add({ ...point, atMs: Math.round(performance.now() - this.#startMs) });
    this.#suspected.delete(point.run);
    this.#hasNews = true;
  }

  finish(report: HuntedSystem): WatchedHunt {
    this.#isFinished = true;
    this.#directory = this.#parts.directory;
    return this.#update(report);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #look(): void {
    const startMs = performance.now();
    if (this.#isFinished || startMs < this.#updatedMs + (this.#hasNews ? this.#restMs : updateMsMax)) return;
    this.#hasNews = false;
    this.#update(this.#parts.reportNow());
    this.#updatedMs = performance.now();
    this.#restMs = Math.min(updateMsMax, (this.#updatedMs - startMs) / updateShare);
  }

  #update(report: HuntedSystem): WatchedHunt {
    const { title, runner } = this.#parts;
    const timeline = this.#timeline.points;
    const outlook = outlookOf(timeline, [...report.untried.faults, ...report.untried.workloads]);
    const page = this.#directory === null ? null : join(this.#directory, 'hunt.html');
    const hunt = { ...report, title, timeline, outlook, page };
    runner.show?.({ results: [resultTexts(report).progress] });
    try {
      if (page !== null) this.#write(hunt, page);
      return hunt;
    } catch (error) {
      // A full store must not hide a finding.
      runner.say(
        `the page of the hunt is no longer updated: ${lacksRoom(error) ? 'its disk is full.' : errorLine(error)}`,
      );
      orElse(() => rmSync(`${page}.new`), undefined);
      this.#directory = null;
      return { ...hunt, page: null };
    }
  }

  #write(hunt: WatchedHunt, page: string): void {
    const { timeLimitMs } = this.#parts;
    const store = resolve(this.#parts.store);
    const directory = dirname(page);
    const leftMs = timeLimitMs === null ? null : timeLimitMs - hunt.durationMs;
    const running = this.#isFinished
      ? null
      : { leftMs, suspected: [...this.#suspected.values()], updatedAt: new Date() };
    const text = huntPage(hunt, directory, running);
    // Only the last state of the page may use the reserved room.
    if (running !== null || !storeEssential(page, text)) storeWhole(page, text);
    const pageOf = (run: string): string => `${relative(store, resolve(run))}/report.html`;
    listInIndex(store, directory, {
      kind: 'hunt',
      startedAt: this.#startedAt.toISOString(),
      page: relative(store, page),
      what: hunt.title,
      verdict: running === null || hunt.failures.length > 0 ? hunt.verdict : 'running',
      word: running === null ? hunt.verdict : 'running',
      sentence: resultTexts(hunt).counts,
      findings: hunt.failures.map(({ sentence, directory: run }) => ({
        sentence,
        page: run === null ? null : pageOf(run),
      })),
      runs: otherRuns(hunt).map(pageOf),
    });
  }
}

/** The directories that the page links to, besides the first run of each finding. */
function otherRuns({ failures, unknown, otherFailures = [] }: HuntedSystem): readonly string[] {
  const all = [
    ...failures.flatMap(({ explanations }) => explanations.flatMap(({ directories }) => Object.values(directories))),
    ...[...failures.flatMap(({ exact }) => exact ?? []), ...unknown, ...otherFailures].map((run) => run.directory),
  ];
  return [...new Set(all)].flatMap((run) => (run === null || failures.some((one) => one.directory === run) ? [] : run));
}
