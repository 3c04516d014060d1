import { isCount } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { identity, valueText } from '../naming/words.ts';
import { type Poll, pollOf } from './poll.ts';

/** A change, and the operation that reported it: its `publish`, or a `watch`. */
export type SeenChange = Readonly<{ revision: number; value: unknown; by: Operation }>;

export type RecordedPoll = Poll & Readonly<{ by: Operation }>;

/** The operations of a history of `publish` and `watch`, parsed. All lists are in the order of the invocations. */
export type WatchHistory = Readonly<{
  /** Every `publish`, by the identity of its value. */
  attempts: ReadonlyMap<string, Operation>;
  acknowledged: readonly SeenChange[];
  polls: readonly RecordedPoll[];
  /** Every `watch`, by its process. */
  subscribers: ReadonlyMap<number, readonly Operation[]>;
}>;

/** Parses the operations. Returns a sentence instead if one of them cannot be checked. */
export function watchHistory(operations: readonly Operation[]): WatchHistory | string {
  const attempts = new Map<string, Operation>();
  const acknowledged: SeenChange[] = [];
  const polls: RecordedPoll[] = [];
  for (const by of operations) {
    const { f, type, input, output, invokeIndex } = by;
    if (f === 'publish') {
      if (attempts.has(identity(input)))
        return `The value ${valueText(input)} is published twice; values must be unique.`;
      attempts.set(identity(input), by);
      if (type !== 'ok') continue;
      if (!isCount(output) || output === 0)
        return `The publish at ${invokeIndex} returned ${valueText(output)}; it must return its revision, a whole number from 1.`;
      acknowledged.push({ revision: output, value: input, by });
    } else if (f !== 'watch') return `The operation at ${invokeIndex} is ${valueText(f)}; expected publish or watch.`;
    else if (type === 'ok') {
      const poll = pollOf(input, output);
      if (poll === null)
        return `The watch at ${invokeIndex} asked ${valueText(input)} and returned ${valueText(output)}; expected {"after":REVISION}, and a list of [REVISION,VALUE], {"compacted":REVISION} or {"progress":REVISION}.`;
      polls.push({ ...poll, by });
    }
  }
  const watches = operations.filter(({ f }) => f === 'watch');
  return { attempts, acknowledged, polls, subscribers: Map.groupBy(watches, ({ process }) => process) };
}
