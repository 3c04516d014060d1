import { existsSync } from 'node:fs';
import { type Op, pairOps } from '#checker';
import { counted } from '#foundation';
import { type RunFiles, storeStream } from '#harness/stored';
import type { PageLogs } from '../page/page-logs.ts';
import type { Span } from './capture-part.ts';
import { messagesOf } from './messages.ts';
import { type PageMessages, pageMessages } from './page-messages.ts';
import { pcapngBlocks } from './pcapng.ts';
import { readCapture } from './read-capture.ts';
import { type Row, timelineOf } from './timeline.ts';
import { withFields } from './with-fields.ts';

/** `aroundMs`: the time at which the page opens (default: that of the violation). `causeMs`: when the run went wrong. */
type Parts = Readonly<{
  ops: readonly Op[];
  blamed: ReadonlySet<number>;
  logs: PageLogs | null;
  aroundMs?: number | undefined;
  causeMs?: number | undefined;
  signal?: AbortSignal | undefined;
}>;

/** Writes `messages.txt` and `packets.pcapng`, and returns what the page shows. Null: the run has no capture, or the signal came first. @throws OperatingError */
export async function writeMessages(
  { messages: files }: RunFiles,
  { ops, blamed, logs, aroundMs, causeMs, signal }: Parts,
): Promise<PageMessages | null> {
  if (!existsSync(files.capture)) return null;
  const capture = await readCapture(files.capture, { aroundMs: aroundMs ?? causeMs, signal }).catch(
    (error: unknown) => {
      if (signal?.aborted === true) return null;
      throw error;
    },
  );
  if (capture === null) return null;
  const operations = pairOps(ops);
  const timeline = withViolation(
    timelineOf({ capture, messages: messagesOf(capture, operations), operations, blamed, logs }),
    causeMs,
  );
  const focusMs = aroundMs ?? timeline.findLast(({ isBlamed }) => isBlamed)?.atMs ?? logs?.openAtMs ?? 0;
  const rows = withFields(timeline, focusMs);
  await storeStream(files.packets, pcapngBlocks(capture));
  const notes = capture.span === undefined ? [] : [partNote(capture.span)];
  await storeStream(files.text, timelineLines(rows, notes));
  const lanes = capture.hosts.slice(0, -1).map(({ name }) => name);
  const page = pageMessages(rows, lanes, focusMs);
  return notes.length === 0
    ? page
    : { ...page, notes: [...notes, 'The page may have fewer of them than messages.txt.'] };
}

function partNote({ fromMs, toMs }: Span): string {
  const time = (ms: number, end: string): string => (Number.isFinite(ms) ? `${(ms / 1000).toFixed(2)} s` : end);
  return `The capture is large, so only its messages and calls from ${time(fromMs, 'the start')} to ${time(toMs, 'the end')} are shown. "replay --messages --around TIME" moves this part.`;
}

/** A violation that no operation shows, such as two leaders or a stuck cluster, gets a row of its own. */
function withViolation(rows: readonly Row[], atMs: number | undefined): readonly Row[] {
  if (atMs === undefined || rows.some(({ isBlamed }) => isBlamed)) return rows;
  const row: Row = { atMs, kind: 'fault', lane: null, text: 'The run goes wrong here.', isBlamed: true };
  return rows.toSpliced(rows.findLastIndex((other) => other.atMs <= atMs) + 1, 0, row);
}

/** The lines of `messages.txt`. Those of the violation begin with `!`. */
function* timelineLines(rows: readonly Row[], notes: readonly string[]): Generator<string> {
  for (const note of notes) yield `${note}\n`;
  const width = rows.reduce((most, row) => Math.max(most, placeOf(row).length), 0);
  let folded = 0;
  for (const row of rows) {
    const { atMs, kind, text, endMs = null, fate, isBlamed } = row;
    if (kind === 'heartbeat') folded += 1;
    if (kind === 'heartbeat' || kind === 'routine') continue;
    if (folded > 0) yield `${' '.repeat(width + 14)}(${counted(folded, 'heartbeat')})\n`;
    folded = 0;
    const remarks = [
      ...(endMs === null ? [] : [`${(endMs - atMs).toFixed(1)} ms`]),
      ...(fate === undefined ? [] : [fate]),
    ];
    const second = (atMs / 1000).toFixed(4).padStart(9);
    yield `${isBlamed ? '!' : ' '}${second}  ${placeOf(row).padEnd(width)}  ${text}${remarks.length === 0 ? '' : `  [${remarks.join(', ')}]`}\n`;
  }
}

function placeOf({ lane, to }: Row): string {
  return to === undefined ? (lane ?? '==') : `${lane} → ${to}`;
}
