import { createReadStream, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { decodeJournal, JournalDamage, splitCompacted } from '../journal-codec.ts';
import { Archive } from './archive.ts';

/** The journal as it would be without snapshots. @throws JournalDamage if its archive is incomplete */
export function wholeJournal(path: string): Buffer {
  const { replacedFrames, appended } = splitCompacted(readFileSync(path));
  if (replacedFrames === 0) return appended;
  const archive = new Archive(path);
  const parts = archive.numbers().filter((firstFrame) => firstFrame <= replacedFrames);
  const replaced = Buffer.concat(parts.flatMap((number) => archive.read(number) ?? []));
  const { frames } = decodeJournal(replaced);
  if (frames !== replacedFrames) throw new JournalDamage(`its archive has ${frames} of ${replacedFrames} frames`);
  return Buffer.concat([replaced, appended]);
}

/** The lines of a trace, beginning with the archived ones. Null stands for a part that is missing or damaged. */
export async function* wholeTrace(path: string): AsyncGenerator<string | null> {
  const archive = new Archive(path);
  for (const [index, number] of archive.numbers().entries()) {
    const part = archive.read(number);
    if (part === null || number !== index + 1) yield null;
    yield* part?.toString().split('\n') ?? [];
  }
  yield* createInterface({ input: createReadStream(path) });
}
