import { orElse } from '#foundation';
import { crashOf, crashText, type RunFacts } from '#harness/judge';
import { LogLines, lineBytesMax } from '#harness/stored';
import type { CollectedNode } from '#interfaces';
import type { LogEvent } from './log-events.ts';

/** A line of a log, or a gap in it. */
export type LogRow = readonly [
  /** Milliseconds since the run began; null: not known. */
  atMs: number | null,
  /** An index into `nodes`. */
  node: number,
  /** Counted from 1; 0: `text` says which lines are left out here. */
  line: number,
  text: string,
];

/** The logs of all nodes for the page's script. */
export type PageLogs = Readonly<{
  nodes: readonly string[];
  /** By time, followed by the rows without a time. */
  rows: readonly LogRow[];
  events: readonly LogEvent[];
  /** The time of the violation, or else of the first crash; null: there is neither. */
  openAtMs: number | null;
  /** Where the times come from, and what is left out. */
  notes: readonly string[];
}>;

type Crash = RunFacts['unexpectedExits'][number];

/** `isVirtual`: the run was simulated, so the times of its lines are exact (default: false). */
export type PageLogsParts = Readonly<{
  isVirtual?: boolean;
  events: readonly LogEvent[];
  exits: readonly Crash[];
  budgetBytes?: number;
}>;

const pageBytes = 4_000_000;
/** The error of a crash is searched in this time before the exit was noticed, and in at most this many lines. */
const crashMs = 2000;
const crashLinesMax = 20_000;

/** Merges the logs of the nodes. Of long logs it keeps the lines around `events` and crashes. Null: no node has a log. */
export function pageLogs(
  files: readonly Pick<CollectedNode, 'node' | 'log'>[],
  { events, exits, budgetBytes = pageBytes, isVirtual = false }: PageLogsParts,
): PageLogs | null {
  if (files.every(({ log }) => log === null)) return null;
  const logs = files.map(({ node, log }, place) =>
    nodeLog(node, log, {
      place,
      events,
      exits: exits.filter((exit) => exit.node === node),
      budgetBytes: budgetBytes / files.length,
    }),
  );
  const crashes = logs.flatMap((log) => log.crashes);
  const all = [
    ...events,
    ...crashes.flatMap(({ atMs, text }) => (atMs === null ? [] : { kind: 'crash' as const, atMs, text })),
  ];
  const sorted = all.toSorted((one, other) => one.atMs - other.atMs);
  const opening = sorted.findLast(({ kind }) => kind === 'violation') ?? sorted.find(({ kind }) => kind === 'crash');
  return {
    nodes: files.map(({ node }) => node),
    rows: logs
      .flatMap(({ rows }) => rows)
      .toSorted(([one], [other]) => (one ?? Number.MAX_VALUE) - (other ?? Number.MAX_VALUE)),
    events: sorted,
    openAtMs: opening?.atMs ?? null,
    notes: [...(isVirtual ? [] : timeNotes(logs)), ...logs.flatMap(({ notes }) => notes)],
  };
}

type NodeCrash = Readonly<{ atMs: number | null; line: number; text: string }>;

type NodeLog = Readonly<{
  rows: readonly LogRow[];
  crashes: readonly NodeCrash[];
  notes: readonly string[];
  /** As in `LogTimes`; absent: the log has no times. */
  lateMs?: number | null | undefined;
}>;

function nodeLog(
  node: string,
  path: string | null,
  { place, events, exits, budgetBytes }: Required<Omit<PageLogsParts, 'isVirtual'>> & Readonly<{ place: number }>,
): NodeLog {
  using log = openedLog(path);
  const crashes = exits.map((exit) => placedCrash(exit, log));
  if (log === null) return { rows: [], crashes, notes: [`${node} has no log that can be read.`] };
  const kept = keptLines(log, fociOf(log, events, crashes), budgetBytes);
  const rows = kept.flatMap((line, at): LogRow[] => {
    const row: LogRow = [log.atMs(line), place, line + 1, log.text(line)];
    const next = kept[at + 1] ?? log.count;
    return next === line + 1
      ? [row]
      : [row, [log.atMs(line + 1), place, 0, `lines ${line + 2} to ${next} are left out`]];
  });
  const untimed = kept.filter((line) => log.atMs(line) === null).length;
  const notes = [
    ...(log.count === 0 ? [`The log of ${node} is empty.`] : []),
    ...(untimed === 0
      ? []
      : [`${node}: the run recorded no time for ${untimed} of the lines here. They are listed last.`]),
    ...(kept.length === log.count
      ? []
      : [
          `${node}: ${log.count - kept.length} of ${log.count} lines are left out, and the filter does not search them. The page has the start and the end of the log${log.times === null ? '' : ', and the lines around violations, crashes and faults'}. All lines are in nodes/${node}/node.log.`,
        ]),
  ];
  return { rows, crashes, notes, lateMs: log.times?.lateMs };
}

/** A log that cannot be read must not cost the report of the run. */
function openedLog(path: string | null): LogLines | null {
  return orElse(() => (path === null ? null : new LogLines(path)), null);
}

/** The last operation of the violation and the first crash each get as many lines as all other places together. */
function fociOf(log: LogLines, events: readonly LogEvent[], crashes: readonly NodeCrash[]): readonly Focus[] {
  const linesOf = (...kinds: LogEvent['kind'][]): readonly number[] =>
    events.filter(({ kind }) => kinds.includes(kind)).map(({ atMs }) => log.firstAfter(atMs));
  const crashLines = crashes.map(({ line }) => line);
  const others = new Set([...crashLines, ...linesOf('violation', 'fault', 'leader')]);
  const main = [...linesOf('violation').slice(-1), ...crashLines.slice(0, 1)];
  const weighted = (lines: Iterable<number>, weight: number): readonly Focus[] =>
    Array.from(lines, (line) => ({ line, weight }));
  return [...weighted([0, log.count], 1), ...weighted(main, others.size + 2), ...weighted(others, 1)];
}

function placedCrash(exit: Crash, log: LogLines | null): NodeCrash {
  const { node, status, atNs, crash = crashOf(exit) } = exit;
  const atMs = atNs === undefined ? null : Math.round(atNs / 1e6);
  const what = `${node} ended by itself${atNs === undefined ? '' : ` at ${(atNs / 1e6 / 1000).toFixed(2)} s`} (${crashText(crash, status)})`;
  const isTimed = log !== null && log.times !== null && atMs !== null;
  // The last lines may have been sampled after the exit.
  const end = isTimed ? log.firstAfter(atMs + (log.times.lateMs ?? 0)) : (log?.count ?? 0);
  const from = isTimed ? Math.max(log.firstAfter(atMs - crashMs), end - crashLinesMax) : end;
  const at = log?.texts(from, end).findLastIndex((line) => line !== '' && crash.message.startsWith(line)) ?? -1;
  return {
    atMs,
    line: at < 0 ? end : from + at,
    text: crash.message === '' ? `${what}.` : `${what}: ${crash.message}`,
  };
}

function timeNotes(logs: readonly NodeLog[]): readonly string[] {
  const lates = logs.flatMap(({ lateMs }) => lateMs ?? []);
  return [
    ...(lates.length === 0
      ? []
      : [
          `The time of a line is when the controller saw it, at most ${Math.max(...lates)} ms after the node wrote it.`,
        ]),
    ...(logs.some(({ lateMs }) => lateMs === null) ? ['The time of a line is when the container engine got it.'] : []),
  ];
}

/** A line whose neighbours are kept. Its share of the kept lines is proportional to `weight`. */
type Focus = Readonly<{ line: number; weight: number }>;

/** The size of a line's time and number in the page. */
const overheadBytes = 40;

/** The indexes of the lines that fit into `budgetBytes`, in order. They grow from each focus in both directions. */
function keptLines(
  log: Pick<LogLines, 'count' | 'sizeBytes'>,
  foci: readonly Focus[],
  budgetBytes: number,
): readonly number[] {
  const kept = new Set<number>();
  let leftBytes = budgetBytes;
  let fronts = foci.flatMap(({ line, weight }) => [
    { line, weight, step: 1 },
    { line: line - 1, weight, step: -1 },
  ]);
  while (fronts.length > 0) {
    fronts = fronts.filter((front) => {
      for (let taken = 0; taken < front.weight; taken += 1) {
        if (leftBytes <= 0 || front.line < 0 || front.line >= log.count) return false;
        if (!kept.has(front.line)) leftBytes -= Math.min(log.sizeBytes(front.line), lineBytesMax) + overheadBytes;
        kept.add(front.line);
        front.line += front.step;
      }
      return kept.size < log.count;
    });
  }
  return [...kept].toSorted((one, other) => one - other);
}
