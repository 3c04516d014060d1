import { isObject } from '#foundation';
import { endings, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { partitions } from '../linearizability/partitions.ts';
import { refused } from '../models/model.ts';
import { type Offset, offsetOf } from './offset.ts';
import { type PollAnswer, pollAnswer } from './poll-answer.ts';

/** `offset` null: the send was not acknowledged, or its answer had no offset. Then `polledAt` may have the one that a poll has shown. */
export type Send = Readonly<{ row: number; value: unknown; offset: Offset | null; polledAt?: Offset | undefined }>;

/**
 * A poll with a result. `from` null: the position of its consumer is not known. `isFinal`: the system had time to settle, so an answer
 * without a message from `from` on means that the log has no more. Only in Jepsen's histories can such a poll have failed, or have values
 * `withoutOffset`.
 */
export type Poll = PollAnswer &
  Readonly<{ row: number; from: Offset | null; isFinal: boolean; withoutOffset?: readonly unknown[] }>;

/** A commit that did not fail, or a successful read of the committed offset. `offset` null: nothing was committed. */
export type Commit = Readonly<{ row: number; offset: Offset | null; isRead: boolean }>;

/**
 * The operations on one log, each list in the order of the invocations. `row`: the place of an operation in the table. `unrecordedPoll`:
 * the row of the latest poll that succeeded, but whose result the history lacks.
 */
export type Log = Readonly<{
  key: string | number | null;
  sends: Send[];
  polls: Poll[];
  commits: Commit[];
  unrecordedPoll?: number | undefined;
}>;

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

const expected: ReadonlyMap<string | undefined, string> = new Map([
  ['send', 'a send to return its offset, a whole number or digits such as "17-3"'],
  ['poll', 'a poll of {"from":OFFSET} to return a list of [OFFSET,VALUE], or {"start":OFFSET}'],
  ['commit', 'a commit of an offset'],
  ['committed', 'committed to return an offset or null'],
]);

/**
 * The logs of a history of `send`, `poll`, `commit` and `committed`, one at a time to save memory.
 * @throws ModelError for an operation that cannot be checked
 */
export function* logHistory(table: OperationTable): Generator<Log> {
  for (const { key, rows } of partitions(table)) {
    const log: Log = { key, sends: [], polls: [], commits: [] };
    for (const row of rows) {
      if (addTo(log, table, row)) continue;
      const operation = operationOfRow(table, row);
      throw refused('log', operation, expected.get(operation.f) ?? 'send, poll, commit or committed');
    }
    yield log;
  }
}

/** False: the operation is malformed. */
function addTo({ sends, polls, commits }: Log, table: OperationTable, row: number): boolean {
  const f = table.functions[table.f[row] ?? 0];
  const input = table.values[table.input[row] ?? -1];
  const output = table.values[table.output[row] ?? -1] ?? null;
  const isOk = table.type[row] === ok;
  if (f === 'send') {
    const offset = offsetOf(output);
    sends.push({ row, value: input, offset });
    return !isOk || offset !== null;
  }
  if (table.type[row] === fail) return true;
  if (f === 'commit') {
    const offset = offsetOf(input);
    commits.push({ row, offset, isRead: false });
    return offset !== null;
  }
  if (!isOk) return expected.has(f);
  if (f === 'committed') {
    const offset = offsetOf(output);
    commits.push({ row, offset, isRead: true });
    return offset !== null || output === null;
  }
  const answer = pollAnswer(output);
  if (f !== 'poll' || answer === null || !isObject(input)) return false;
  const from = offsetOf(input['from']);
  polls.push({ row, from, isFinal: input['final'] === true, messages: answer.messages, start: answer.start });
  return from !== null || input['from'] === null;
}
