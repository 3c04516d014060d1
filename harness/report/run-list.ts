/** `index.jsonl`, the list of the runs of a store. A reader goes on from the bookmark of the last one, so its work does not grow with the list. */
import { closeSync, existsSync, fstatSync, openSync, readSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { VerdictKind } from '#checker';
import { claimFolder, isObject, jsonOrNull, orElse } from '#foundation';
import { storeEssential, storeText } from '#harness/stored';
import { cacheFolder, readCache, writeCache } from './index-cache.ts';

/** A run in the list of its store: a line of `index.jsonl`. */
export type IndexedRun = Readonly<{
  /** Relative to the store. */
  directory: string;
  verdict: VerdictKind;
  sentence: string;
  what: string;
  seed: number;
  commit: string | null;
}>;

/** The latest runs in the first `bytes` of the list, oldest first. */
type Bookmark = Readonly<{
  bytes: number;
  /** It shows whether the list was replaced. */
  signature: string;
  /** At this size, the lines of removed runs are dropped. */
  compactAtBytes: number;
  runs: readonly IndexedRun[];
  /** The verdicts that have older runs too. */
  cut: readonly VerdictKind[];
}>;

/** Of each verdict. A browser needs seconds for 10,000 rows. */
export const runsShownMax = 400;
/** The surplus replaces runs that are removed. */
const runsRememberedMax = runsShownMax + 100;
/** A shorter list is simply read. */
const longListBytes = 16_384;

/** The path of the list of a store. */
export function runListPath(store: string): string {
  return join(store, 'index.jsonl');
}

/** Adds a run to the list. If another process replaces the list meanwhile, it is added again, because a repeated line does no harm. */
export function appendRun(store: string, run: IndexedRun): void {
  for (;;) {
    storeText(runListPath(store), '', { flag: 'a' });
    using list = openList(store);
    const { size, ino } = fstatSync(list.fd);
    // A full disk may have left an incomplete line.
    const isTorn = size > 0 && bytesOf(list.fd, size - 1, size).toString() !== '\n';
    storeText(runListPath(store), `${isTorn ? '\n' : ''}${JSON.stringify(run)}\n`, { flag: 'a' });
    if (statSync(runListPath(store)).ino === ino) return;
  }
}

/** The latest runs that have a page, latest first. Of each verdict these are all runs, or more than `runsShownMax`. */
export function latestRuns(store: string): readonly IndexedRun[] {
  if (!existsSync(runListPath(store))) return [];
  const bookmark = readCache(store, 'runs') as Bookmark | null;
  const continued = bookmark === null ? null : orElse(() => readFrom(store, bookmark), null);
  if (continued !== null) return continued;
  if (statSync(runListPath(store)).size > longListBytes) orElse(() => compact(store), undefined);
  return readFrom(store, null) ?? [];
}

/** Null: the bookmark is of no more use. */
function readFrom(store: string, bookmark: Bookmark | null): readonly IndexedRun[] | null {
  using list = openList(store);
  const { size, ino } = fstatSync(list.fd);
  const signatureAt = (end: number): string => `${ino} ${bytesOf(list.fd, Math.max(0, end - 512), end).toString()}`;
  if (bookmark !== null && (size > bookmark.compactAtBytes || signatureAt(bookmark.bytes) !== bookmark.signature))
    return null;
  const { runs: added, bytes } = linesFrom(list.fd, bookmark?.bytes ?? 0);
  const cut = new Set(bookmark?.cut);
  const counts = new Map<VerdictKind | 'no page', number>();
  const [remembered, withPage]: [IndexedRun[], IndexedRun[]] = [[], []];
  for (const run of lastOfEach([...(bookmark?.runs ?? []), ...added]).toReversed()) {
    const hasPage = existsSync(`${store}/${run.directory}/report.html`);
    // A run of a search gets its page only when it is kept.
    if (!hasPage && !existsSync(join(store, run.directory))) continue;
    const group = hasPage ? run.verdict : 'no page';
    const count = (counts.get(group) ?? 0) + 1;
    counts.set(group, count);
    if (count <= runsRememberedMax) remembered.push(run);
    else if (hasPage) cut.add(run.verdict);
    if (hasPage) withPage.push(run);
  }
  if ([...cut].some((verdict) => (counts.get(verdict) ?? 0) <= runsShownMax)) return null;
  if (bytes - (bookmark?.bytes ?? 0) > longListBytes) {
    const compactAtBytes = bookmark?.compactAtBytes ?? 2 * bytes;
    const runs = remembered.toReversed();
    writeCache(store, 'runs', {
      bytes,
      signature: signatureAt(bytes),
      compactAtBytes,
      runs,
      cut: [...cut],
    } satisfies Bookmark);
  }
  return withPage;
}

/** Drops the lines of removed runs. Only one process does so at a time, while others may append. */
function compact(store: string): void {
  using claim = claimFolder(cacheFolder(store));
  if (claim === null) return;
  using old = openList(store);
  const { runs, bytes } = linesFrom(old.fd, 0);
  const existing = lastOfEach(runs).filter(({ directory }) => existsSync(`${store}/${directory}`));
  if (existing.length === runs.length) return;
  if (!storeEssential(runListPath(store), existing.map((run) => `${JSON.stringify(run)}\n`).join(''))) return;
  for (const late of linesFrom(old.fd, bytes).runs) appendRun(store, late);
}

/** If a run was judged again, its latest verdict counts. */
function lastOfEach(runs: readonly IndexedRun[]): readonly IndexedRun[] {
  const last = new Map(runs.map((run) => [run.directory, run]));
  return runs.filter((run) => last.get(run.directory) === run);
}

/** `bytes`: the end of the last whole line. */
function linesFrom(fd: number, start: number): Pick<Bookmark, 'runs' | 'bytes'> {
  const read = bytesOf(fd, start, fstatSync(fd).size);
  const length = read.lastIndexOf('\n') + 1;
  const lines = read.toString('utf8', 0, length).split('\n').slice(0, -1).map(jsonOrNull);
  return {
    runs: lines.filter((line): line is IndexedRun => isObject(line) && typeof line['directory'] === 'string'),
    bytes: start + length,
  };
}

function bytesOf(fd: number, start: number, end: number): Buffer {
  const buffer = Buffer.alloc(end - start);
  return buffer.subarray(0, readSync(fd, buffer, 0, buffer.length, start));
}

function openList(store: string): Disposable & Readonly<{ fd: number }> {
  const fd = openSync(runListPath(store), 'r');
  return { fd, [Symbol.dispose]: () => closeSync(fd) };
}
