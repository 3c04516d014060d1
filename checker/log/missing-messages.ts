import { endings } from '../history/operation-table.ts';
import { valueText } from '../naming/words.ts';
import type { Entry, LogContents } from './log-contents.ts';
import type { Example, LogFindings } from './log-findings.ts';
import type { Log, Poll, Send } from './log-history.ts';
import { compareOffsets, type Offset } from './offset.ts';
import { isAscending } from './order-anomalies.ts';
import { highestOffset, offsetAfter } from './poll-answer.ts';

type Subject = Readonly<{ log: Log; contents: LogContents; findings: LogFindings }>;

/** A poll has passed over the entries from the rank `first` to the one before `end`, which it returned. */
type Gap = Readonly<{ poll: Poll; first: number; end: number }>;

/** Reports skipped, lost and unseen messages. `unpolled`: the acknowledged sends whose message no poll has returned. */
export function findMissingMessages(subject: Subject, unpolled: readonly Send[]): void {
  const accused = new Set<number>();
  findPassedOver(subject, accused);
  findBeyondTheEnd(subject, accused);
  findNeverPolled(
    subject,
    unpolled.filter(({ row }) => !accused.has(row)),
  );
}

/**
 * A message that a poll passes over is lost if no poll has returned it, or if several have passed over it, all after the last one did.
 * Otherwise it is skipped. Adds the rows of the sends to `accused`.
 */
function findPassedOver({ log, contents, findings }: Subject, accused: Set<number>): void {
  const { entries } = contents;
  const gaps = log.polls.flatMap((poll) => gapsOf(poll, contents));
  if (gaps.length === 0) return;
  const [firstGaps, lastGaps] = [firstCovering(gaps, entries.length), firstCovering(gaps.toReversed(), entries.length)];
  for (const entry of entries) {
    const [first, last] = [firstGaps[entry.rank], lastGaps[entry.rank]];
    if (first === undefined || last === undefined) continue;
    const { polledBy, sentBy } = entry;
    const example = ({ poll, end }: Gap, more: string): Example => ({
      rows: [poll.row, ...rowsOf(entry)],
      how: `a poll${poll.from === null ? '' : ` from offset ${poll.from}`} passed over offset ${entry.offset} and returned offset ${entries[end]?.offset}, although ${contents.describe(entry)}${more}`,
    });
    accused.add(sentBy);
    if (polledBy < 0) findings.add('lost', log, () => example(last, '; no poll returned it'));
    else if (polledBy > last.poll.row) findings.add('skipped', log, () => example(first, '; a later poll returned it'));
    else if (first === last || polledBy > first.poll.row)
      findings.add('skipped-once', log, () => example(last, '; an earlier poll returned it'));
    else {
      findings.add('lost', log, () => {
        const { rows, how } = example(last, '; only earlier polls returned it');
        return { rows: [...rows, first.poll.row], how };
      });
    }
  }
}

function gapsOf(poll: Poll, contents: LogContents): readonly Gap[] {
  const ranks = poll.messages.map(([offset]) => contents.rankFrom(offset));
  if (!isAscending(poll)) ranks.sort((one, other) => one - other);
  const gaps: Gap[] = [];
  let due = poll.from === null ? (ranks[0] ?? 0) : contents.rankFrom(poll.from);
  for (const rank of ranks) {
    if (rank > due) gaps.push({ poll, first: due, end: rank });
    due = Math.max(due, rank + 1);
  }
  return gaps;
}

/** For each rank, the first gap that has it. Ranks that have one are jumped over, so that many wide gaps take no more time. */
function firstCovering(gaps: readonly Gap[], size: number): readonly (Gap | undefined)[] {
  const covering = Array.from<Gap | undefined>({ length: size });
  const next = Int32Array.from({ length: size + 1 }, (_, rank) => rank);
  const openFrom = (start: number): number => {
    let rank = start;
    while (next[rank] !== rank) rank = next[rank] = next[next[rank] ?? size] ?? size;
    return rank;
  };
  for (const gap of gaps) {
    for (let rank = openFrom(gap.first); rank < gap.end; rank = openFrom(rank)) {
      covering[rank] = gap;
      next[rank] = rank + 1;
    }
  }
  return covering;
}

/** A final poll that gets no further says that the log ends before its offset. Only entries that were known before it began contradict it. */
function findBeyondTheEnd({ log, contents, findings }: Subject, accused: Set<number>): void {
  const ends = log.polls.filter(isEnd);
  if (ends.length === 0) return;
  const { ret } = findings.table;
  /** For each rank, the entry from there on that was known first. */
  const oldest = [...contents.entries];
  for (const entry of contents.entries.toReversed()) {
    const later = oldest[entry.rank + 1];
    if (later !== undefined && (ret[later.shownBy] ?? 0) < (ret[entry.shownBy] ?? 0)) oldest[entry.rank] = later;
  }
  for (const { row, from, messages } of ends) {
    const entry = from === null ? undefined : oldest[contents.rankFrom(from)];
    if (entry === undefined || !findings.precedes(entry.shownBy, row)) continue;
    const isPolled = entry.polledBy >= 0;
    accused.add(entry.sentBy);
    findings.add(isPolled ? 'lost' : 'unseen', log, () => ({
      rows: [row, entry.shownBy, ...rowsOf(entry)],
      how: `the final poll from offset ${from} returned ${messages.length === 0 ? 'nothing' : 'only earlier messages'}, although ${contents.describe(entry)}; ${isPolled ? `a poll${findings.on(entry.polledBy)}` : 'no poll'} returned it`,
    }));
  }
}

/**
 * Jepsen's rules for consumers without a known position: together they have to receive every acknowledged message. A poll whose result was
 * not recorded may have returned any message that was sent before it ended.
 */
function findNeverPolled({ log, findings }: Subject, unpolled: readonly Send[]): void {
  const unplaced = log.polls.filter(
    ({ row, from }) => from === null && findings.table.type[row] === endings.indexOf('ok'),
  );
  const end = unplaced.findLast(isEnd);
  let furthest: Readonly<{ row: number; offset: Offset }> | null = null;
  for (const { row, messages } of unplaced) {
    const offset = highestOffset(messages);
    if (offset !== null && (furthest === null || compareOffsets(offset, furthest.offset) > 0))
      furthest = { row, offset };
  }
  for (const { row, value, offset } of unpolled) {
    if (log.unrecordedPoll !== undefined && !findings.precedes(log.unrecordedPoll, row)) continue;
    const never = (): string =>
      `no poll returned the message ${valueText(value)}, which was acknowledged${offset === null ? '' : ` at offset ${offset}`}`;
    const later = furthest;
    if (offset !== null && later !== null && compareOffsets(offset, later.offset) < 0)
      findings.add('lost', log, () => ({
        rows: [row, later.row],
        how: `${never()}, although one returned offset ${later.offset}`,
      }));
    else if (end !== undefined && findings.precedes(row, end.row))
      findings.add('unseen', log, () => ({
        rows: [row, end.row],
        how: `${never()}, and the final poll returned nothing`,
      }));
  }
}

/** Repeated messages and a start that is not ahead of the consumer bring it no further than an empty answer does. */
function isEnd(poll: Poll): boolean {
  if (!poll.isFinal) return false;
  const after = offsetAfter(poll);
  return after === null || (poll.from !== null && compareOffsets(after, poll.from) <= 0);
}

function rowsOf({ sentBy, polledBy }: Entry): readonly number[] {
  return [sentBy, polledBy].filter((row) => row >= 0);
}
