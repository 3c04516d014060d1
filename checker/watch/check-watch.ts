import type { OperationTable } from '../history/operation-table.ts';
import { onNode } from '../naming/words.ts';
import { operationsOf, type PlainResult } from '../plain/plain-result.ts';
import { type WatchError, watchErrors } from './watch-errors.ts';
import { type WatchHistory, watchHistory } from './watch-history.ts';

/** The result of `checkWatch`. `compactedCount`: how often a subscriber had to skip changes that the server no longer had. */
export type WatchResult = PlainResult<{
  acknowledgedCount: number;
  subscriberCount: number;
  eventCount: number;
  compactedCount: number;
  errors: readonly WatchError[];
}>;

/**
 * Checks that subscribers receive every change once and in order. A `publish` of a unique value returns its revision. A `watch` with
 * `{ after }` returns the next changes, and each process that watches is a subscriber. Nothing is concluded from a `watch` without an
 * answer, or about compacted changes. The verdict is `unknown` if a subscriber has not reached the last acknowledged change. O(n log n).
 */
export function checkWatch(table: OperationTable): WatchResult {
  const history = watchHistory(operationsOf(table));
  if (typeof history === 'string') {
    const counts = { acknowledgedCount: 0, subscriberCount: 0, eventCount: 0, compactedCount: 0 };
    return { kind: 'unknown', error: history, ...counts, errors: [] };
  }
  const { acknowledged, subscribers, polls } = history;
  const facts = {
    acknowledgedCount: acknowledged.length,
    subscriberCount: subscribers.size,
    eventCount: polls.reduce((sum, { changes }) => sum + changes.length, 0),
    compactedCount: polls.filter(({ changes, after, reached }) => changes.length === 0 && reached > after).length,
    errors: watchErrors(history),
  };
  if (facts.errors.length > 0) return { kind: 'invalid', ...facts };
  const error =
    facts.eventCount === 0
      ? 'No subscriber received a change. The workload needs at least two clients.'
      : uncheckedChanges(history);
  return error === null ? { kind: 'valid', ...facts } : { kind: 'unknown', error, ...facts };
}

/**
 * A sentence about the first subscriber that did not ask for all changes since its start. One that crashed need not reach the end, if
 * another one does.
 */
function uncheckedChanges({ acknowledged, subscribers, polls }: WatchHistory): string | null {
  const newest = acknowledged.reduce((most, { revision }) => Math.max(most, revision), 0);
  const reachedBy = new Map<number, number>();
  for (const { after, reached, by } of polls) {
    const before = reachedBy.get(by.process) ?? after;
    if (after > before)
      return `Subscriber ${by.process} had reached revision ${before} and then asked for the changes after ${after}, so those between were not checked.`;
    reachedBy.set(by.process, Math.max(before, reached));
  }
  const isAnyComplete = [...reachedBy.values()].some((reached) => reached >= newest);
  for (const [process, watches] of subscribers) {
    const [last, reached = 0] = [watches.at(-1), reachedBy.get(process)];
    if (last === undefined || reached >= newest || (last.type === 'info' && isAnyComplete)) continue;
    return `Subscriber ${process}${onNode(last)} had only reached revision ${reached} of ${newest} at the end, so the later changes were not checked.`;
  }
  return null;
}
