import { firstWhere } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { endOf, identity, onNode, precedes, valueText } from '../naming/words.ts';
import { isCompaction } from './poll.ts';
import type { RecordedPoll, SeenChange, WatchHistory } from './watch-history.ts';

/** A violation. `index`: the invocation of the operation that shows it; the last one of a stalled subscriber. */
export type WatchError = Readonly<{ type: string; index: number; revision: number; sentence: string }>;

/** After this time of empty answers in a healed cluster, a change counts as never delivered. */
export const silenceMs = 20_000;

/**
 * The violations of the first kind that occurs. One bug often causes several kinds, so the most direct one comes first. Changes from
 * nowhere come last, because every part of a history has them.
 */
export function watchErrors(history: WatchHistory): readonly WatchError[] {
  const direct = [earlyProgress, stepsBack, conflicts, failedWrites, gaps];
  for (const find of [...direct, reorderedWrites, earlyCompactions, stalls, unwritten]) {
    const errors = find(history);
    if (errors.length > 0) return errors;
  }
  return [];
}

/** A notice of progress covers a change that its subscriber has not received. One that resumes from there never gets it. */
function earlyProgress(history: WatchHistory): readonly WatchError[] {
  const notices = history.polls.filter(({ isProgress }) => isProgress === true);
  const known = notices.length === 0 ? [] : knownChanges(history);
  return notices.flatMap(({ after, reached, by }) => {
    const due = known[firstAbove(known, after)];
    if (due === undefined || due.revision > reached) return [];
    const sentence = `Progress ahead of events${onNode(by)}: ${who(by)} was at revision ${after} and was told that it had all changes up to ${reached}, although ${describe(due)}.`;
    return error('early-progress', by, due.revision, sentence);
  });
}

function stepsBack({ polls }: WatchHistory): readonly WatchError[] {
  return polls.flatMap(({ after, changes, by }) => {
    const before = (place: number): number => changes[place - 1]?.[0] ?? after;
    const place = changes.findIndex(([revision], at) => revision <= before(at));
    const [revision] = changes[place] ?? [];
    if (revision === undefined) return [];
    return revision === before(place)
      ? error(
          'duplicate',
          by,
          revision,
          `Duplicate event${onNode(by)}: ${who(by)} received revision ${revision} again.`,
        )
      : error(
          'back-in-time',
          by,
          revision,
          `Watch went back in time${onNode(by)}: ${who(by)} received revision ${revision} after revision ${before(place)}.`,
        );
  });
}

/** A revision with two values, or a value with two revisions. */
function conflicts(history: WatchHistory): readonly WatchError[] {
  const byRevision = new Map<number, SeenChange>();
  const byValue = new Map<string, SeenChange>();
  return changes(history).flatMap((seen) => {
    const { revision, value, by } = seen;
    const name = identity(value);
    const ofRevision = byRevision.get(revision) ?? seen;
    const ofValue = byValue.get(name) ?? seen;
    byRevision.set(revision, ofRevision);
    byValue.set(name, ofValue);
    const both = (other: SeenChange): string => `${describe(seen)}, but ${describe(other)}${onNode(other.by)}.`;
    if (identity(ofRevision.value) !== name)
      return error('conflict', by, revision, `Two changes with one revision${onNode(by)}: ${both(ofRevision)}`);
    if (ofValue.revision === revision) return [];
    return error('two-revisions', by, revision, `One change with two revisions${onNode(by)}: ${both(ofValue)}`);
  });
}

function failedWrites({ polls, attempts }: WatchHistory): readonly WatchError[] {
  return polls.flatMap(received).flatMap((seen) => {
    if (attempts.get(identity(seen.value))?.type !== 'fail') return [];
    const sentence = `Event of a failed write${onNode(seen.by)}: ${describe(seen)}, although its publish failed.`;
    return error('failed-write', seen.by, seen.revision, sentence);
  });
}

/** A subscriber passed a change that was acknowledged, or that any subscriber received. */
function gaps(history: WatchHistory): readonly WatchError[] {
  const known = knownChanges(history);
  return history.polls.flatMap(({ after, changes, by }) => {
    let last = after;
    let next = firstAbove(known, after);
    for (const [revision] of changes) {
      const missed = known[next];
      if (missed !== undefined && missed.revision < revision) {
        const sentence = `Missed event${onNode(by)}: ${who(by)} went from revision ${last} to ${revision}, although ${describe(missed)}${onNode(missed.by)}.`;
        return error('gap', by, missed.revision, sentence);
      }
      if (missed?.revision === revision) next += 1;
      last = revision;
    }
    return [];
  });
}

/** A change has a lower revision than one that was acknowledged or received before its publish began. */
function reorderedWrites(history: WatchHistory): readonly WatchError[] {
  const all = changes(history);
  const byValue = new Map(all.map((seen) => [identity(seen.value), seen]));
  const byEnd = all.toSorted((one, other) => endOf(one.by) - endOf(other.by));
  let newest: SeenChange | undefined;
  let next = 0;
  return [...history.attempts].flatMap(([name, publish]) => {
    for (let over = byEnd[next]; over !== undefined && precedes(over.by, publish); over = byEnd[++next]) {
      if (over.revision > (newest?.revision ?? 0)) newest = over;
    }
    const seen = byValue.get(name);
    if (seen === undefined || newest === undefined || seen.revision >= newest.revision) return [];
    const sentence = `Changes out of order${onNode(publish)}: ${valueText(seen.value)} got revision ${seen.revision}, although ${describe(newest)} before its publish began.`;
    return error('reordered', publish, seen.revision, sentence);
  });
}

/** A compaction covers the revision of a change whose publish began later. The subscriber continues after it, and never gets the change. */
function earlyCompactions(history: WatchHistory): readonly WatchError[] {
  const compactions = history.polls.filter(isCompaction).toSorted((one, other) => endOf(one.by) - endOf(other.by));
  const byValue = new Map(changes(history).map((seen) => [identity(seen.value), seen]));
  let highest: RecordedPoll | undefined;
  let next = 0;
  return [...history.attempts].flatMap(([name, publish]) => {
    for (let over = compactions[next]; over !== undefined && precedes(over.by, publish); over = compactions[++next]) {
      if (over.reached > (highest?.reached ?? 0)) highest = over;
    }
    const seen = byValue.get(name);
    if (seen === undefined || highest === undefined || seen.revision > highest.reached) return [];
    const { by, reached } = highest;
    const sentence = `Compaction of the future${onNode(by)}: ${who(by)} was told that the changes up to revision ${reached} were gone, although a publish that began later got revision ${seen.revision}.`;
    return error('early-compaction', by, seen.revision, sentence);
  });
}

/** A subscriber ends with empty answers for `silenceMs`, without an error between them, while an acknowledged change is due. */
function stalls({ polls, subscribers, acknowledged }: WatchHistory): readonly WatchError[] {
  const pollBy = new Map(polls.map((poll) => [poll.by, poll]));
  return [...subscribers.values()].flatMap((watches) => {
    const own = watches.map((watch) => pollBy.get(watch));
    const last = own.at(-1);
    if (last === undefined) return [];
    const isSilent = (poll: RecordedPoll | undefined): boolean =>
      poll?.isCatchingUp === true && poll.after === last.after && poll.reached === last.after;
    const first = own[own.findLastIndex((poll) => !isSilent(poll)) + 1];
    if (first === undefined || last.by.invokeNs - first.by.invokeNs < silenceMs * 1e6) return [];
    const due = acknowledged.find(({ revision, by }) => revision > last.after && precedes(by, first.by));
    if (due === undefined) return [];
    const sentence = `Event never delivered${onNode(last.by)}: ${who(last.by)} stayed at revision ${last.after} for over ${silenceMs / 1000} s at the end, without an error, although ${describe(due)}.`;
    return error('stalled', last.by, last.after, sentence);
  });
}

function unwritten({ polls, attempts }: WatchHistory): readonly WatchError[] {
  return polls.flatMap(received).flatMap((seen) => {
    const publish = attempts.get(identity(seen.value));
    if (publish !== undefined && !precedes(seen.by, publish)) return [];
    const when = publish === undefined ? 'ever tried' : 'had yet tried';
    const sentence = `Event from nowhere${onNode(seen.by)}: ${describe(seen)}, although no client ${when} to publish it.`;
    return error('from-nowhere', seen.by, seen.revision, sentence);
  });
}

/** The first change of each revision that a publish has made, in the order of the revisions. */
function knownChanges(history: WatchHistory): readonly SeenChange[] {
  const published = changes(history).filter(({ value }) => history.attempts.has(identity(value)));
  return [...new Map(published.toReversed().map((seen) => [seen.revision, seen])).values()].toSorted(
    (one, other) => one.revision - other.revision,
  );
}

function changes({ acknowledged, polls }: WatchHistory): readonly SeenChange[] {
  return [...acknowledged, ...polls.flatMap(received)];
}

function received({ changes, by }: RecordedPoll): readonly SeenChange[] {
  return changes.map(([revision, value]) => ({ revision, value, by }));
}

/** The place of the first of the sorted changes whose revision is above `revision`. */
export function firstAbove(sorted: readonly SeenChange[], revision: number): number {
  return firstWhere(0, sorted.length, (at) => (sorted[at]?.revision ?? 0) > revision);
}

function describe({ revision, value, by }: SeenChange): string {
  const change =
    by.f === 'publish'
      ? `the publish of ${valueText(value)} was acknowledged`
      : `${who(by)} received ${valueText(value)}`;
  return `${change} as revision ${revision}`;
}

function who({ process }: Operation): string {
  return `subscriber ${process}`;
}

function error(type: string, by: Operation, revision: number, sentence: string): readonly WatchError[] {
  return [{ type, index: by.invokeIndex, revision, sentence }];
}
