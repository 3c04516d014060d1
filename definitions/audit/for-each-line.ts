import { createReadStream } from 'node:fs';
import { returnedInTime } from '#foundation';

/** A longer line comes in pieces, which overlap so that no message is split in all of them. */
const piece = { length: 2 ** 20, overlap: 2 ** 16 } as const;
const batchLines = 1000;

/** `number` counts from 1. `isStart` is false for the later pieces of a long line. */
export type LineTaker = (line: string, place: Readonly<{ number: number; isStart: boolean }>) => void;

/** False: `take` was too slow for a thousand lines, as a regular expression can be. */
export async function forEachLine(path: string, timeoutMs: number, take: LineTaker): Promise<boolean> {
  const batch: Parameters<LineTaker>[] = [];
  const takeAll = (): void => batch.splice(0).forEach((line) => take(...line));
  const flush = (): boolean => batch.length === 0 || returnedInTime(takeAll, timeoutMs) !== 'late';
  const input = createReadStream(path, { encoding: 'utf8', highWaterMark: piece.length });
  let rest = '';
  let place = { number: 1, isStart: true };
  try {
    for await (const chunk of input) {
      // A last \r may be the first half of a line break.
      const lines = `${rest}${chunk}`.split(/\r\n|\n|\r(?!$)/);
      rest = lines.pop() ?? '';
      for (const line of lines) {
        if (batch.push([line, place]) === batchLines && !flush()) return false;
        place = { number: place.number + 1, isStart: true };
      }
      if (rest.length > piece.length) {
        batch.push([rest, place]);
        [rest, place] = [rest.slice(-piece.overlap), { ...place, isStart: false }];
      }
      if (!flush()) return false;
    }
    if (rest !== '') batch.push([rest.replace(/\r$/, ''), place]);
    return flush();
  } finally {
    input.destroy();
  }
}
