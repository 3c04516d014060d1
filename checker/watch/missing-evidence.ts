import { identity, onNode } from '../naming/words.ts';
import { isCompaction } from './poll.ts';
import { firstAbove } from './watch-errors.ts';
import type { RecordedPoll, WatchHistory } from './watch-history.ts';

/** A stream that ends with this many compactions in a row may have stopped. It gets more if it has resumed after some before. */
const compactionsMax = 3;
const skippedPerEventMax = 4;
const keepLonger = 'Compacted changes cannot be checked; let the server keep them for longer.';

/** Why a history without violations proves too little; null: it proves enough. */
export function missingEvidence(history: WatchHistory): string | null {
  const { subscribers, acknowledged, polls } = history;
  if (subscribers.size === 0) return 'No client subscribed. The workload needs at least two clients.';
  if (polls.every(({ changes }) => changes.length === 0)) {
    const why = polls.some(isCompaction)
      ? `, because they were compacted. ${keepLonger}`
      : acknowledged.length === 0
        ? ', and no publish succeeded.'
        : polls.length === 0
          ? ', because no watch succeeded.'
          : '; every watch that succeeded was empty.';
    return `No subscriber received a change${why}`;
  }
  return uncheckedChanges(history) ?? unseenRevision(history) ?? fewEvents(history);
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

/** A compaction excuses only revisions that existed. Each publish that nobody has seen may have made one more. */
function unseenRevision({ attempts, acknowledged, polls }: WatchHistory): string | null {
  const received = polls.flatMap(({ changes }) => changes);
  const revisions = [...acknowledged.map(({ revision }) => revision), ...received.map(([revision]) => revision)];
  const newest = revisions.reduce((most, revision) => Math.max(most, revision), 0);
  const seen = new Set(received.map(([, value]) => identity(value)));
  const unseen = [...attempts].filter(([name, { type }]) => type === 'info' && !seen.has(name)).length;
  const beyond = polls.find((poll) => isCompaction(poll) && poll.reached > newest + unseen);
  if (beyond === undefined) return null;
  return `Subscriber ${beyond.by.process}${onNode(beyond.by)} was told that the changes up to revision ${beyond.reached} were compacted, but no client saw a revision above ${newest}.`;
}

/** Each subscriber needs events, also after its compactions. Together they need a fifth of the changes. */
function fewEvents({ subscribers, acknowledged, polls }: WatchHistory): string | null {
  const sorted = acknowledged.toSorted((one, other) => one.revision - other.revision);
  const sum = (some: readonly RecordedPoll[], count: (poll: RecordedPoll) => number): number =>
    some.reduce((total, poll) => total + count(poll), 0);
  const delivered = ({ changes }: RecordedPoll): number => changes.length;
  const skipped = (poll: RecordedPoll): number =>
    isCompaction(poll) ? firstAbove(sorted, poll.reached) - firstAbove(sorted, poll.after) : 0;
  const share = (some: readonly RecordedPoll[]): string =>
    `${sum(some, delivered)} of ${sum(some, delivered) + sum(some, skipped)} changes`;
  const pollsOf = Map.groupBy(polls, ({ by }) => by.process);
  for (const [process, watches] of subscribers) {
    const [last, own = []] = [watches.at(-1), pollsOf.get(process)];
    if (last === undefined) continue;
    const lastEvent = own.findLast((poll) => delivered(poll) > 0);
    // The compactions in a row: the most after which events came again, and those at the end.
    let resumed = 0;
    let later = 0;
    for (const poll of own) {
      if (delivered(poll) > 0) [resumed, later] = [Math.max(resumed, later), 0];
      else if (skipped(poll) > 0) later += 1;
    }
    const who = `Subscriber ${process}${onNode(last)}`;
    if (lastEvent === undefined && later > 0) return `${who} received ${share(own)}. ${keepLonger}`;
    if (lastEvent === undefined && last.type !== 'info')
      return `${who} received no change, so its stream was not checked.`;
    if (later >= compactionsMax + 2 * resumed)
      return `${who} received ${share(own)}, and none after revision ${lastEvent?.reached}: all later ones were reported as compacted. ${keepLonger}`;
  }
  return skippedPerEventMax * sum(polls, delivered) < sum(polls, skipped)
    ? `The subscribers received only ${share(polls)}. ${keepLonger}`
    : null;
}
