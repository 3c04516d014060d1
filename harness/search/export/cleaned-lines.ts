import type { Replacer } from './replacer.ts';

/** `changes`: the lines that have changed, counted from 0, each with its old end and the bytes that it has gained. */
export type CleanedLines = Readonly<{
  bytes: Buffer;
  changes: readonly Readonly<{ line: number; end: number; gain: number }>[];
}>;

/** Cleans a text line by line. The other lines keep their bytes, also if those are not UTF-8. */
export function cleanedLines(bytes: Buffer, clean: Replacer): CleanedLines {
  const parts: Buffer[] = [];
  const changes: CleanedLines['changes'][number][] = [];
  let copied = 0;
  for (let [line, start] = [0, 0]; start < bytes.length; line += 1) {
    const found = bytes.indexOf('\n', start);
    const end = found < 0 ? bytes.length : found;
    const text = bytes.toString('utf8', start, end);
    const cleaned = clean(text);
    if (cleaned !== text) {
      parts.push(bytes.subarray(copied, start), Buffer.from(cleaned));
      changes.push({ line, end, gain: Buffer.byteLength(cleaned) - (end - start) });
      copied = end;
    }
    start = end + 1;
  }
  return { bytes: changes.length === 0 ? bytes : Buffer.concat([...parts, bytes.subarray(copied)]), changes };
}

/** The positions in the cleaned text of rising `offsets` in the old one. */
export function movedOffsets(offsets: readonly number[], { changes }: CleanedLines): readonly number[] {
  let [next, gain] = [0, 0];
  return offsets.map((offset) => {
    for (; (changes[next]?.end ?? Number.POSITIVE_INFINITY) <= offset; next += 1) gain += changes[next]?.gain ?? 0;
    return offset + gain;
  });
}
