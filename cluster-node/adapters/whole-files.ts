import { readFileSync } from 'node:fs';
import { setImmediate } from 'node:timers/promises';
import { decodeJournal, JournalDamage, journalStart, splitCompacted } from '../journal-codec.ts';
import type { JournalRecord } from '../protocol/records.ts';
import { Archive } from './archive.ts';
import { fileLines } from './file-lines.ts';

/**
 * The records of the journal as it would be without snapshots. One part of the archive is in memory at a time.
 * @throws JournalDamage if anything but the tail is damaged, or the archive is incomplete
 */
export function* wholeJournal(path: string): Generator<JournalRecord> {
  const { replacedFrames, appended } = splitCompacted(readFileSync(path));
  const archive = new Archive(path);
  let before = journalStart;
  for (const number of archive.numbers().filter((firstFrame) => firstFrame <= replacedFrames)) {
    const { records, frames, goodBytes, tornBytes } = decodeJournal(
      archive.read(number) ?? Buffer.alloc(0),
      undefined,
      before,
    );
    if (tornBytes > 0) throw new JournalDamage(`part ${number} of its archive ends with ${tornBytes} bad bytes`);
    yield* records;
    before = { frames, sizeBytes: before.sizeBytes + goodBytes };
  }
  if (before.frames !== replacedFrames)
    throw new JournalDamage(`its archive has ${before.frames} of ${replacedFrames} frames`);
  yield* decodeJournal(appended, undefined, before).records;
}

/** The lines of a trace in batches, beginning with the archived ones. Null stands for a part that is missing or damaged. */
export async function* wholeTrace(path: string): AsyncGenerator<readonly string[] | null> {
  const archive = new Archive(path);
  for (const [index, number] of archive.numbers().entries()) {
    const part = archive.read(number);
    if (part === null || number !== index + 1) yield null;
    yield part?.toString().split('\n') ?? [];
  }
  for (const lines of fileLines(path)) {
    yield lines;
    await setImmediate(); // timers and signals get their turn
  }
}
