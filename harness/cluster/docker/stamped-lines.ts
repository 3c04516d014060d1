import { hiddenLog, type Secrets } from '#foundation';
import { type LogMark } from '#interfaces';

/** Whole lines of a container's output, and the Unix time at which the engine got them; null: it did not say. */
export type StampedLines = Readonly<{ text: string; unixMs: number | null }>;

const stampBytesMax = 40;

/** Separates a part of a container's output from the time stamp that the engine has put before it. */
export function withoutStamp(part: Buffer): Readonly<{ bytes: Buffer; stamp: string; unixMs: number | null }> {
  const [stamp = ''] =
    /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d) /.exec(part.toString('latin1', 0, stampBytesMax)) ?? [];
  const unixMs = Date.parse(stamp.trimEnd());
  return { bytes: part.subarray(stamp.length), stamp, unixMs: Number.isNaN(unixMs) ? null : unixMs };
}

/** The text of `lines` for the log at `path`, without secrets. Adds their times to `marks`, whose last one is the end of the log so far. */
export function logText(lines: readonly StampedLines[], secrets: Secrets, marks: LogMark[], path: string): string {
  let all = '';
  for (const { text, unixMs } of lines) {
    const hidden = hiddenLog(text, secrets, path);
    const [sizeBytes = 0, lastMs] = marks.at(-1) ?? [];
    if (lastMs === unixMs) marks.pop();
    marks.push([sizeBytes + Buffer.byteLength(hidden), unixMs]);
    all += hidden;
  }
  return all;
}
