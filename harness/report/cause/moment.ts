import { type Explanation, type Op, type Operation, pairOps, type SeenLeader } from '#checker';
import type { RunFacts } from '#harness/judge';
import type { LogRow, PageLogs } from '../page/page-logs.ts';

export type Span = Readonly<{ fromMs: number; toMs: number }>;

/**
 * When a run went wrong. `operations`: those of the violation, with the ones that wrote what they read. `node`: the one that failed. `isLasting`: the trouble only began then.
 * `shownMs`: the end of the last operation that shows it (default: `toMs`). `isOfOperation`: it is only the time of the operation whose
 * work went wrong, then or later.
 */
export type Moment = Span &
  Readonly<{
    operations: readonly Operation[];
    node?: string;
    isLasting?: boolean;
    shownMs?: number;
    isOfOperation?: boolean;
  }>;

/** The moment of the first violation that a checker has found, or of the first alarm; null: none tells its time. */
export function violationMoment(
  { verdicts, alarms }: Pick<RunFacts, 'verdicts' | 'alarms'>,
  ops: readonly Op[],
  logs: PageLogs | null,
): Moment | null {
  const {
    explanations: [explanation] = [],
    spanMs,
    code,
    leaders,
    namedOperations = [],
  } = verdicts.find(({ verdict }) => verdict.kind === 'invalid')?.verdict ?? {};
  const blamed = explanation === undefined ? [] : blamedIn(explanation);
  if (explanation !== undefined && blamed.length > 0) {
    const all = explanation.kind === 'transactions' ? explanation.transactions : explanation.operations;
    // For a checker, an operation with an unknown outcome never ends. The history has its end and its error.
    const operations = all.map((one) => {
      const end =
        one.type === 'ok'
          ? undefined
          : ops.find(({ index, process }) => index > one.invokeIndex && process === one.process);
      return end === undefined ? one : { ...one, completeNs: end.timeNs, error: end.error ?? one.error };
    });
    const starts = blamed.map(({ invokeNs }) => invokeNs / 1e6).toSorted((one, other) => one - other);
    // Nobody has missed the element before the end, so any later fault may have lost it.
    const isOpen = code === 'Lost write' && explanation.kind === 'plain' && blamed.every(({ f }) => f === blamed[0]?.f);
    const toMs = isOpen ? (ops.at(-1)?.timeNs ?? 0) / 1e6 : (starts.at(-1) ?? 0);
    const ends = blamed.map(({ type, completeNs }) => (type === 'ok' ? (completeNs ?? 0) / 1e6 : 0));
    const fromMs = Math.min(starts[0] ?? 0, ...(code === 'Lost write' ? firstLostAddMs(blamed, ops) : []));
    return { fromMs, toMs, operations, shownMs: ends.reduce((last, ms) => Math.max(last, ms), toMs) };
  }
  if (namedOperations.length > 0) {
    const timesMs = namedOperations.flatMap(({ invokeNs, completeNs }) => [
      invokeNs / 1e6,
      (completeNs ?? invokeNs) / 1e6,
    ]);
    return {
      fromMs: Math.min(...timesMs),
      toMs: Math.max(...timesMs),
      operations: namedOperations,
      isOfOperation: true,
    };
  }
  if (spanMs !== undefined) return { fromMs: spanMs[0], toMs: spanMs[1], operations: [] };
  if (leaders !== undefined) return secondElection(leaders, logs);
  const [alarm] = alarms;
  if (alarm === undefined) return null;
  if (alarm.atMs !== undefined) return momentAt(alarm.atMs);
  return momentAt(
    loggedMs(logs, alarm.node, ([, , , text]) => text.trim() === alarm.message),
    alarm.node,
  );
}

/** A witness needs only one of the elements that a set has lost. That may be the last one, added just before the final read. */
function firstLostAddMs(blamed: readonly Operation[], ops: readonly Op[]): readonly number[] {
  const read = blamed.findLast(({ f }) => f === 'read');
  if (!Array.isArray(read?.output) || !blamed.some(({ f }) => f === 'add')) return [];
  const kept = new Set(read.output.map((element) => JSON.stringify(element)));
  const first = pairOps(ops).find(
    ({ f, type, key, input }) => f === 'add' && type === 'ok' && key === read.key && !kept.has(JSON.stringify(input)),
  );
  return first === undefined ? [] : [first.invokeNs / 1e6];
}

function secondElection(leaders: readonly SeenLeader[], logs: PageLogs | null): Moment | null {
  const timesMs = leaders.flatMap(
    ({ node, atMs, line }) => atMs ?? loggedMs(logs, node, ([, , number]) => number === line) ?? [],
  );
  return timesMs.length < 2 ? null : { fromMs: Math.min(...timesMs), toMs: Math.max(...timesMs), operations: [] };
}

function loggedMs(logs: PageLogs | null, node: string, isMeant: (row: LogRow) => boolean): number | undefined {
  return logs?.rows.find((row) => logs.nodes[row[1]] === node && isMeant(row))?.[0] ?? undefined;
}

export function momentAt(atMs: number | undefined, node?: string): Moment | null {
  return atMs === undefined ? null : { fromMs: atMs, toMs: atMs, operations: [], ...(node !== undefined && { node }) };
}

/** The essential operations of an explanation. */
export function blamedIn(explanation: Explanation): readonly Operation[] {
  if (explanation.kind === 'plain') return explanation.operations;
  const operations = explanation.kind === 'transactions' ? explanation.transactions : explanation.operations;
  return operations.filter(({ role }) => role === 'blamed');
}
