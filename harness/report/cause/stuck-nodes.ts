/** What the nodes of a stuck cluster are doing. */
import { counted, logMessage } from '#foundation';
import type { ThreadStack } from '#simulator';
import { stackText } from '../../judge/crash.ts';
import { gistOfLine } from '../../judge/first-error-line.ts';
import type { PageLogs } from '../page/page-logs.ts';
import { quoted } from './server-errors.ts';

const repeats = { timesMin: 5, linesPerNode: 2, lengthMax: 240 } as const;
const lockOrder = ['deadlock', 'holds', 'waits'] as const;

/** Threads at locks, then the lines that repeat from `fromMs` on, then the other threads. `node`: the only one that is stuck. Pure. */
export function stuckNodes(
  threads: readonly ThreadStack[],
  logs: PageLogs | null,
  { fromMs = 0, node }: Readonly<{ fromMs?: number; node?: string }>,
): readonly string[] {
  const isMeant = (one: string): boolean => one === (node ?? one);
  const others = threads.filter((one) => one.lock === null && isMeant(one.node));
  return [
    ...threadSentences(lockOrder.flatMap((lock) => threads.filter((one) => one.lock === lock))),
    ...(logs?.nodes.filter(isMeant).flatMap((one) => repeatedLines(one, logs, fromMs)) ?? []),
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

/** A line that the node has also logged while it worked says less, so it comes later. */
function repeatedLines(node: string, { nodes, rows }: PageLogs, fromMs: number): readonly string[] {
  const own = rows.filter(([, place, line]) => line > 0 && nodes[place] === node);
  return [...Map.groupBy(own, ([, , , text]) => logMessage(text, nodes))]
    .map(([words, all]) => ({ words, all, since: all.filter(([atMs]) => atMs !== null && atMs >= fromMs) }))
    .filter(({ words, since }) => words !== '' && since.length >= repeats.timesMin)
    .toSorted((one, other) => other.since.length / (other.all.length + 1) - one.since.length / (one.all.length + 1))
    .slice(0, repeats.linesPerNode)
    .map(
      ({ since }) =>
        `${node} has logged this ${since.length} times or more: ${quoted(gistOfLine(since.at(-1)?.[3] ?? ''), repeats.lengthMax)}`,
    );
}
