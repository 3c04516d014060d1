import type { OperationTable } from '../history/operation-table.ts';
import { operationsOf, type PlainResult } from '../plain/plain-result.ts';
import { missingEvidence } from './missing-evidence.ts';
import { isCompaction } from './poll.ts';
import { type WatchError, watchErrors } from './watch-errors.ts';
import { watchHistory } from './watch-history.ts';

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
 * answer. The verdict is `unknown` if a subscriber has not reached the last acknowledged change, or has received too few. O(n log n).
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
    compactedCount: polls.filter(isCompaction).length,
    errors: watchErrors(history),
  };
  if (facts.errors.length > 0) return { kind: 'invalid', ...facts };
  const error = missingEvidence(history);
  return error === null ? { kind: 'valid', ...facts } : { kind: 'unknown', error, ...facts };
}
