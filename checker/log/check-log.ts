import type { HistoryVerdict } from '../check-history.ts';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { ModelError } from '../models/model.ts';
import { objectName, valueText } from '../naming/words.ts';
import { findCommitAnomalies } from './commit-anomalies.ts';
import { findSendsBelowStart, withoutDeleted } from './deleted-messages.ts';
import { jepsenLogs } from './jepsen-logs.ts';
import { isJepsenLog } from './jepsen-steps.ts';
import { LogContents } from './log-contents.ts';
import { type LogAnomaly, LogFindings } from './log-findings.ts';
import { type Log, logHistory, type Send } from './log-history.ts';
import { findMissingMessages } from './missing-messages.ts';
import { findReorderedSends, findStepsBack } from './order-anomalies.ts';

/** What a log may promise. With `at-least-once`, it may store or deliver a message several times. */
export const deliveries = ['exactly-once', 'at-least-once'] as const;
export type Delivery = (typeof deliveries)[number];

/** The numbers of acknowledged messages; of those that no poll returned, because they were `deleted` or for no known reason; and so on. */
type Counts = Record<'logs' | 'acknowledged' | 'deleted' | 'unpolled' | 'polled' | 'commits' | 'commitReads', number>;

const ok = endings.indexOf('ok');
const model = 'log';
const deletedShareMax = 0.8;

/**
 * Checks ordered logs with offsets, in our form or in that of Jepsen's `kafka` workload. The verdict is `unknown` if polls have not returned
 * every acknowledged message, and nothing shows that they never will. Linear, except that it sorts offsets, which are nearly in order.
 * @throws ModelError for transactions, and for operations that cannot be checked
 */
export function checkLog(
  table: OperationTable,
  { delivery = 'exactly-once', explain }: Readonly<{ delivery?: Delivery | undefined; explain: boolean }>,
): HistoryVerdict {
  if (!deliveries.includes(delivery)) throw new ModelError(`delivery is ${deliveries.join(' or ')}, not "${delivery}"`);
  const logs = isJepsenLog(table) ? jepsenLogs(table) : logHistory(table);
  const findings = new LogFindings(table);
  const allowsDuplicates = delivery === 'at-least-once';
  const counts = { logs: 0, acknowledged: 0, deleted: 0, unpolled: 0, polled: 0, commits: 0, commitReads: 0 };
  let firstUnpolled = '';
  for (const log of logs) {
    const contents = new LogContents(log, findings, allowsDuplicates);
    const unpolled = contents.unpolled();
    const due = withoutDeleted(unpolled, log);
    findReorderedSends(log, findings);
    findStepsBack(log, findings, allowsDuplicates);
    findSendsBelowStart(log, contents, findings);
    findMissingMessages({ log, contents, findings }, due);
    findCommitAnomalies(log, findings);
    if (due[0] !== undefined) firstUnpolled ||= unpolledText(due[0], log);
    counts.logs += 1;
    counts.acknowledged += log.sends.filter(({ row }) => table.type[row] === ok).length;
    counts.deleted += unpolled.length - due.length;
    counts.unpolled += due.length;
    counts.polled += log.polls.reduce(
      (sum, { messages, withoutOffset = [] }) => sum + messages.length + withoutOffset.length,
      0,
    );
    counts.commits += log.commits.filter(({ row, isRead }) => !isRead && table.type[row] === ok).length;
    counts.commitReads += log.commits.filter(({ isRead }) => isRead).length;
  }
  const [first, ...others] = findings.anomalies;
  if (first !== undefined) return violation(table, [first, ...others], { counts, explain });
  const reason = missingEvidence(counts, firstUnpolled);
  return reason === null
    ? { kind: 'valid', model, evidence: summary(counts), details: counts }
    : { kind: 'unknown', model, reasons: [reason, ...summary(counts)], details: counts };
}

function violation(
  table: OperationTable,
  found: readonly [LogAnomaly, ...LogAnomaly[]],
  { counts, explain }: Readonly<{ counts: Counts; explain: boolean }>,
): HistoryVerdict {
  const [{ code, sentence, rows }] = found;
  const anomalies = found.map(({ rows: shown, ...rest }) => ({ ...rest, ops: shown.map((row) => table.call[row]) }));
  const evidence = anomalies.map(
    ({ sentence: text, ops, count }) =>
      `${text} See ${ops.length === 1 ? 'op' : 'ops'} ${ops.join(', ')}${count === 1 ? '' : `; ${count - 1} more of this kind`}.`,
  );
  const details = { ...counts, anomalies };
  const verdict = { kind: 'invalid', model, code, evidence: [...evidence, ...summary(counts)], details } as const;
  if (!explain) return verdict;
  const operations = rows.toSorted((one, other) => one - other).map((row) => operationOfRow(table, row));
  const explanation = { model, operationCount: table.size, operations, isMinimal: true, sentences: [sentence] };
  return { ...verdict, anomaly: sentence, explanations: [{ kind: 'plain', ...explanation }] };
}

/** Why a history without anomalies proves too little; null: it proves enough. */
function missingEvidence(counts: Counts, firstUnpolled: string): string | null {
  const { acknowledged, deleted, unpolled, polled, commits, commitReads } = counts;
  if (unpolled > 0)
    return `No poll returned ${unpolled} of ${acknowledged} acknowledged messages, such as ${firstUnpolled}`;
  if (deleted > deletedShareMax * acknowledged)
    return 'Most messages were deleted before a poll returned them; let the server keep them for longer.';
  if (acknowledged === 0 || polled === 0) return 'No send succeeded, so no message had to arrive.';
  return commits > 0 && commitReads === 0 ? 'Offsets were committed, but no read of them succeeded.' : null;
}

/** Names a message that no poll returned, and says why that is no proof of a loss. */
function unpolledText({ value }: Send, { key, unrecordedPoll }: Log): string {
  const why =
    unrecordedPoll === undefined
      ? 'The final polls did not finish, so these may still be there.'
      : "Some polls succeeded, but the history lacks their results. Maelstrom's history.txt has them; check that file.";
  return `${valueText(value)} in ${objectName(key, 'log')}. ${why}`;
}

function summary({ logs, acknowledged, deleted, polled, commits, commitReads }: Counts): readonly string[] {
  return [
    `Logs: ${logs}; acknowledged messages: ${acknowledged}; messages in polls: ${polled}${commits + commitReads === 0 ? '' : `; commits: ${commits}; reads of commits: ${commitReads}`}.`,
    ...(deleted === 0
      ? []
      : [`${deleted} of the messages were deleted before a poll returned them, and are not checked.`]),
  ];
}
