/** What the nodes of a stuck cluster are doing. */
import { counted, gistOfLine, logMessage } from '#foundation';
import { stackText } from '#harness/judge';
import type { ThreadStack } from '#simulator';
import type { LogRow, PageLogs } from '../page/page-logs.ts';
import { quoted } from './server-errors.ts';

const repeats = { timesMin: 5, linesPerNode: 2, lengthMax: 240 } as const;
/** A method with a path, as in `GET /ready` or `method=GET path=/ready`, and an HTTP status. */
const requestWords = /\b(?:GET|HEAD|PUT|POST|PATCH|DELETE)\W+(?:\w+\W+)?\//;
const statusWord = /(?:^|[\s=]|":)[1-5]\d\d(?![\w.:/-])/;
const lockOrder = ['deadlock', 'holds', 'waits'] as const;

/** The time in which the nodes were stuck. `untilMs` absent: they never recovered. `node`: the only one that is stuck. */
type StuckTime = Readonly<{ fromMs?: number | undefined; untilMs?: number | undefined; node?: string | undefined }>;

/** Threads at locks, then the lines that repeat in that time, then the other threads. Pure. */
export function stuckNodes(threads: readonly ThreadStack[], logs: PageLogs | null, time: StuckTime): readonly string[] {
  const { node } = time;
  const isMeant = (one: string): boolean => one === (node ?? one);
  const others = threads.filter((one) => one.lock === null && isMeant(one.node));
  return [
    ...threadSentences(lockOrder.flatMap((lock) => threads.filter((one) => one.lock === lock))),
    ...(logs?.nodes.filter(isMeant).flatMap((one) => repeatedLines(one, logs, time)) ?? []),
    ...threadSentences(others.toSorted((one, other) => other.frames.length - one.frames.length)),
  ];
}

function threadSentences(threads: readonly ThreadStack[]): readonly string[] {
  return Array.from(
    Map.groupBy(threads, threadText),
    ([text, same]) => `${same.map(({ node }) => node).join(', ')}: ${text}`,
  );
}

function threadText(thread: ThreadStack): string {
  const { count, program, frames, holder, isGoroutine = false } = thread;
  const who = `${counted(count, isGoroutine ? 'goroutine' : 'thread')} of ${program} ${count === 1 ? 'is' : 'are'}`;
  const text = `${who} ${deedOf(thread)}${frames.length === 0 ? '' : `, in ${stackText(frames)}`}`;
  if (holder === 'itself') return `${text}. It holds that lock itself`;
  return holder === undefined || holder.length === 0 ? text : `${text}. The thread in ${stackText(holder, 1)} holds it`;
}

function deedOf({ lock, call, waitsFor }: ThreadStack): string {
  if (lock === 'deadlock') return `in a deadlock, waiting for ${waitsFor ?? 'a mutex'}`;
  if (lock === 'waits') return `waiting for ${waitsFor ?? 'a lock'}`;
  if (lock === 'holds') return 'holding a lock that others wait for';
  return call === null ? 'running' : `waiting in the call ${call}`;
}

/** Our own clients and probes cause these lines, as long as they keep asking. */
function isOfAccessLog(text: string): boolean {
  return requestWords.test(text) && statusWord.test(text);
}

/** A line that the node has also logged while it worked says less, so it comes later. */
function repeatedLines(node: string, { nodes, rows }: PageLogs, time: StuckTime): readonly string[] {
  const { fromMs = 0, untilMs = Number.POSITIVE_INFINITY } = time;
  const own = rows.filter(([, place, line, text]) => line > 0 && nodes[place] === node && !isOfAccessLog(text));
  const isDuring = ([atMs]: LogRow): boolean => atMs !== null && atMs >= fromMs && atMs < untilMs;
  return [...Map.groupBy(own, ([, , , text]) => logMessage(text, nodes))]
    .map(([words, all]) => ({ words, all, during: all.filter(isDuring).map(([, , , text]) => gistOfLine(text)) }))
    .filter(({ words, during }) => words !== '' && during.length >= repeats.timesMin)
    .toSorted((one, other) => other.during.length / (other.all.length + 1) - one.during.length / (one.all.length + 1))
    .slice(0, repeats.linesPerNode)
    .map(({ during }) => {
      // Lines that differ in their numbers are counted together, and a long log has gaps.
      const count =
        new Set(during).size === 1 ? `this ${during.length} times or more` : `${during.length} or more lines like this`;
      return `${node} has logged ${count}: ${quoted(during.at(-1) ?? '', repeats.lengthMax)}`;
    });
}
