import fc from 'fast-check';
import { expect, inject, test } from 'vitest';
import { seededRng } from '#foundation';
import { type FileContent, inPages, pageBytes, type Range, sectorBytes, wholeFile } from './file-content.ts';
import { Journal } from './journal.ts';
import { PageCache } from './page-cache.ts';
import { type PowerLoss, powerLosses, totalLoss } from './power-loss.ts';

const pages = [0, pageBytes, 2 * pageBytes];
const bytesMax = pages.length * pageBytes;
const place = fc.oneof(fc.constantFrom(0, 100, sectorBytes, pageBytes, 2 * pageBytes), fc.nat(bytesMax - 1));
const range = fc.tuple(place, place).map(([a, b]) => ({ from: Math.min(a, b), to: Math.max(a, b) + 1 }));
const step = fc.record({
  kind: fc.constantFrom(
    ...(['write', 'write', 'write', 'write', 'write', 'store', 'resize', 'punch', 'name', 'commit'] as const),
    ...(['fsync', 'fdatasync', 'syncRange', 'endSync', 'endSync', 'endSync'] as const),
  ),
  inode: fc.constantFrom(0, 0, 0, 1),
  range,
  fails: fc.constantFrom(false, false, false, false, false, true),
});
type Step = typeof step extends fc.Arbitrary<infer Value> ? Value : never;

class MemoryFile implements FileContent {
  readonly isDeleted = false;
  bytes = Buffer.alloc(bytesMax).fill(255, 0, 5000);
  blocks = new Set([0, pageBytes]);
  size = 5000;

  pagesIn(within: Range): (readonly [number, Buffer])[] {
    const found = pages.filter((page) => touches(within, page) && this.blocks.has(page));
    return found.map((page) => [page, this.bytes.subarray(page, page + pageBytes)]);
  }

  replace(left: ReadonlyMap<number, Buffer>, size: number): void {
    for (const [page, bytes] of left) bytes.copy(this.bytes, page);
    this.size = size;
  }

  close(): void {}

  write({ from, to }: Range, value: number): number {
    this.bytes.fill(value, from, to);
    for (const page of pages) if (touches({ from, to }, page)) this.blocks.add(page);
    this.size = Math.max(this.size, to);
    return to - from;
  }

  free({ from, to }: Range, size: number): number {
    this.bytes.fill(0, from, to);
    for (const page of pages) if (from <= page && page + pageBytes <= to) this.blocks.delete(page);
    this.size = size;
    return 0;
  }
}

/** The slow and obvious version keeps both files after every step. `isSynced`: the step began a sync that has ended. */
type Moment = {
  readonly step: Step | null;
  readonly files: readonly Pick<MemoryFile, 'bytes' | 'blocks' | 'size'>[];
  isSynced: boolean;
};

function play(steps: readonly Step[], loss: PowerLoss) {
  const journal = new Journal(() => undefined);
  const cache = new PageCache(journal);
  const files = [new MemoryFile(), new MemoryFile()] as const;
  const copies = () =>
    files.map(({ bytes, blocks, size }) => ({ bytes: Buffer.from(bytes), blocks: new Set(blocks), size }));
  const history: Moment[] = [{ step: null, files: copies(), isSynced: false }];
  const syncs: ((isDone: boolean) => void)[] = [];
  const names: number[] = [];
  for (const one of steps) {
    const { kind, inode, range: part, fails } = one;
    const file = files[inode];
    const at = history.length;
    const unsynced = () => cache.file(inode, () => file);
    const call = (run: () => number) => () => (fails ? -1 : run());
    if (kind === 'write')
      unsynced().write(
        part,
        call(() => file.write(part, at)),
      );
    else if (kind === 'resize')
      unsynced().resize(
        part.from,
        call(() => file.free({ ...part, to: bytesMax }, part.from)),
      );
    else if (kind === 'punch')
      unsynced().punch(
        part,
        call(() => file.free(part, file.size)),
      );
    else if (kind === 'endSync') syncs.splice(part.to % Math.max(1, syncs.length), 1)[0]?.(!fails);
    else if (fails) continue;
    else if (kind === 'store') {
      unsynced().map();
      if (part.to <= file.size) file.write(part, at);
    } else if (kind === 'name') journal.add({ undo: () => names.splice(names.indexOf(at), 1) });
    else if (kind === 'commit') cache.commit();
    else {
      const end = cache.beginSync({ parts: [{ inode, range: rangeOf(one) }], isDataOnly: kind !== 'fsync' });
      syncs.push((isDone) => {
        end(isDone);
        (history[at] as Moment).isSynced = isDone;
      });
    }
    if (kind === 'name') names.push(at);
    history.push({ step: fails ? null : one, files: copies(), isSynced: false });
  }
  cache.losePower(loss);
  return { history, files, names };
}

/** Whether ext4 can leave this, if its journal ends with the step `end`. `isLeast`: and only with what had to be on the disk. */
function canLeave({ history, files, names }: ReturnType<typeof play>, end: number, isLeast: boolean): boolean {
  const isJournalRight = history.every(({ step: one, isSynced }, at) => {
    if (one?.kind === 'name') return names.includes(at) === at <= end;
    return at <= end || !(one?.kind === 'commit' || (one?.kind === 'fsync' && isSynced));
  });
  return isJournalRight && files.every((file, inode) => canLeaveFile(history, { file, inode, end, isLeast }));
}

function canLeaveFile(
  history: readonly Moment[],
  { file, inode, end, isLeast }: Readonly<{ file: MemoryFile; inode: number; end: number; isLeast: boolean }>,
): boolean {
  const states = history.map(({ files }) => files[inode] as MemoryFile);
  let sizes = [5000];
  const spans = pages.map((page) => ({ page, first: 0, last: history.length - 1 }));
  for (const [at, { step: one, isSynced }] of history.entries()) {
    if (one?.inode !== inode) continue;
    const [before, now] = states.slice(at - 1) as [MemoryFile, MemoryFile];
    const freed = { resize: { from: now.size, to: before.size }, punch: one.range }[one.kind as string];
    for (const span of spans) {
      const isFreed = freed !== undefined && touches(freed, span.page);
      if ((isFreed && at <= end) || (isSynced && touches(rangeOf(one), span.page))) span.first = at;
      if (at > end && before.blocks.has(span.page) !== now.blocks.has(span.page))
        span.last = Math.min(span.last, at - 1);
    }
    if (at <= end) sizes = one.kind === 'resize' ? [now.size] : [...sizes, now.size];
    const { from, to } = inPages(rangeOf(one));
    const synced = isSynced && from < now.size ? Math.min(now.size, to) : 0;
    if (synced > Math.max(...sizes)) return false;
    sizes = sizes.map((size) => Math.max(size, synced));
  }
  const least = Math.min(...sizes);
  const most = Math.max(...sizes);
  const isBetween = file.size % sectorBytes === 0 && least < file.size && file.size < most;
  if (isLeast ? file.size !== least : !sizes.includes(file.size) && !isBetween) return false;
  return spans.every(({ page, first, last }) => {
    const versions = states.slice(first, (isLeast ? Math.min(first, last) : last) + 1);
    for (let from = page; from < Math.min(page + pageBytes, file.size); from += sectorBytes) {
      const to = Math.min(from + sectorBytes, file.size);
      if (!versions.some(({ bytes }) => bytes.compare(file.bytes, from, to, from, to) === 0)) return false;
    }
    return true;
  });
}

function rangeOf({ kind, range: part }: Step): Range {
  return kind === 'syncRange' ? part : wholeFile;
}

function touches({ from, to }: Range, page: number): boolean {
  return from < to && from < page + pageBytes && page < to;
}

const steps = fc.array(step, { maxLength: 30, size: 'max' });

test('a power failure leaves only what ext4 can leave', () => {
  fc.assert(
    fc.property(steps, fc.nat(), (played, seed) => {
      const rng = seededRng(seed);
      const left = play(played, rng.pick(powerLosses(rng)));
      expect(left.history.some((_, end) => canLeave(left, end, false))).toBe(true);
    }),
    { numRuns: 200 * inject('effort') },
  );
});

test('a total loss leaves only what a sync has covered', () => {
  fc.assert(
    fc.property(steps, (played) => {
      const left = play(played, totalLoss);
      expect(left.history.some((_, end) => canLeave(left, end, true))).toBe(true);
    }),
    { numRuns: 200 * inject('effort') },
  );
});

test('after a failed sync, the next one saves only the pages that were written again', () => {
  const cache = new PageCache(new Journal(() => undefined));
  const file = new MemoryFile();
  const write = (part: Range) => cache.file(0, () => file).write(part, () => file.write(part, 7));
  write({ from: 0, to: bytesMax });
  cache.failSync(0, wholeFile);
  write({ from: pageBytes + 1, to: pageBytes + 2 });
  cache.beginSync('everything')(true);
  expect(pages.map((page) => file.bytes[page])).toEqual([7, 7, 7]);
  cache.losePower(totalLoss);
  expect(pages.map((page) => file.bytes[page])).toEqual([255, 7, 0]);
});
