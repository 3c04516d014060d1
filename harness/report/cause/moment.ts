import type { Explanation, Op, Operation } from '#checker';
import type { AuditFinding } from '#interfaces';
import type { RunFacts } from '../../judge/run-facts.ts';
import type { PageLogs } from '../page/page-logs.ts';

export type Span = Readonly<{ fromMs: number; toMs: number }>;

/**
 * When a run went wrong. `operations`: those of the violation, with the ones that wrote what they read. `node`: the one that failed. `isLasting`: the trouble only began then.
 * `shownMs`: the end of the last operation that shows it (default: `toMs`).
 */
export type Moment = Span &
  Readonly<{ operations: readonly Operation[]; node?: string; isLasting?: boolean; shownMs?: number }>;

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
    anomaly = '',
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
    return { fromMs: starts[0] ?? 0, toMs, operations, shownMs: ends.reduce((last, ms) => Math.max(last, ms), toMs) };
  }
  if (spanMs !== undefined) return { fromMs: spanMs[0], toMs: spanMs[1], operations: [] };
  if (code === 'Two leaders') return secondElection(anomaly, logs);
  // Alarms of simulated nodes end with their time.
  const alarmsMs = alarms
    .flatMap(({ message }) => /\(at ([\d.]+) s\)/.exec(message)?.[1] ?? [])
    .map((text) => Number(text) * 1000);
  return momentAt(alarmsMs.length === 0 ? undefined : Math.min(...alarmsMs));
}

/** The sentence about two leaders says how each was seen: by an answer at some time, or in a line of its log. */
function secondElection(sentence: string, logs: PageLogs | null): Moment | null {
  const { rows = [], nodes = [] } = logs ?? {};
  const timesMs = [...sentence.matchAll(/(\S+) \((?:at ([\d.]+) s|in line (\d+) of its log)\)/g)].flatMap(
    ([, node, seconds, number]) =>
      seconds === undefined
        ? (rows.find(([, place, line]) => nodes[place] === node && line === Number(number))?.[0] ?? [])
        : Number(seconds) * 1000 + 50, // the time is rounded to a tenth
  );
  return timesMs.length < 2 ? null : { fromMs: Math.min(...timesMs), toMs: Math.max(...timesMs), operations: [] };
}

/** The time of the log line that a finding quotes; null: it quotes none. */
export function loggedMoment(
  finding: Pick<AuditFinding, 'sentence'> | undefined,
  logs: PageLogs | null,
): Moment | null {
  const { sentence = '' } = finding ?? {};
  const { rows = [], nodes = [] } = logs ?? {};
  const [atMs, place = -1] =
    rows.find(
      ([, at, , text]) => text.length > 8 && sentence.startsWith(`${nodes[at]} `) && sentence.endsWith(text.trim()),
    ) ?? [];
  return momentAt(atMs ?? undefined, nodes[place]);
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
