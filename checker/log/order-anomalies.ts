import { endings } from '../history/operation-table.ts';
import { valueText } from '../naming/words.ts';
import type { LogFindings } from './log-findings.ts';
import type { Log, Poll, Send } from './log-history.ts';
import { compareOffsets, type Offset, offsetKey } from './offset.ts';

/** Reports clients whose later send got an earlier offset. The sends of different clients need no order, as in Jepsen. */
export function findReorderedSends(log: Log, findings: LogFindings): void {
  const latest = new Map<number | undefined, Send & Readonly<{ offset: Offset }>>();
  for (const { row, value, polledAt = null, offset: acknowledged } of log.sends) {
    const offset = acknowledged ?? polledAt;
    if (offset === null || findings.table.type[row] === endings.indexOf('fail')) continue;
    const process = findings.table.process[row];
    const before = latest.get(process);
    latest.set(process, { row, value, offset });
    if (before === undefined || compareOffsets(offset, before.offset) >= 0) continue;
    findings.add('reordered', log, () => ({
      rows: [row, before.row],
      how: `process ${process} sent ${valueText(before.value)} and got offset ${before.offset}, and then sent ${valueText(value)} and got offset ${offset}`,
    }));
  }
}

/**
 * Reports polls that go back: to a duplicate if their process has received the offset before. With `allowsDuplicates` a poll may repeat
 * its own messages, and begin before its offset.
 */
export function findStepsBack(log: Log, findings: LogFindings, allowsDuplicates: boolean): void {
  const { process } = findings.table;
  const suspects = new Set(log.polls.filter((poll) => !isAscending(poll)).map(({ row }) => process[row]));
  /** For each of these processes, the first poll that returned each offset. */
  const received = new Map([...suspects].map((suspect) => [suspect, new Map<Offset, number>()]));
  for (const { row, from, messages } of log.polls) {
    const earlier = received.get(process[row]);
    if (earlier === undefined) continue;
    const own = new Set<Offset>();
    let highest: Offset | null = null;
    for (const [offset, value] of messages) {
      const isEarly = from !== null && compareOffsets(offset, from) < 0;
      const isBehind = highest !== null && compareOffsets(offset, highest) <= 0;
      const key = offsetKey(offset);
      const repeated = own.has(key) ? row : isEarly ? earlier.get(key) : undefined;
      const returned = (): string => `returned ${valueText(value)} at offset ${offset}`;
      if (repeated !== undefined && !allowsDuplicates) {
        const how = (): string =>
          repeated === row
            ? `one poll ${returned()} twice`
            : `process ${process[row]} had reached offset ${from}, and its poll ${returned()} again`;
        findings.add('duplicate', log, () => ({ rows: [row, repeated], how: how() }));
      } else if (repeated === undefined && (isEarly ? !allowsDuplicates : isBehind)) {
        const how = (): string =>
          isBehind ? `a poll ${returned()} after offset ${highest}` : `a poll from offset ${from} ${returned()}`;
        findings.add('reordered', log, () => ({ rows: [row], how: how() }));
      }
      if (!isBehind) highest = offset;
      own.add(key);
      if (!earlier.has(key)) earlier.set(key, row);
    }
  }
}

/** Whether the offsets of a poll only grow, from the one that it asked for. */
export function isAscending({ from, messages }: Poll): boolean {
  return messages.every(([offset], place) => {
    const before = messages[place - 1];
    return before === undefined
      ? from === null || compareOffsets(offset, from) >= 0
      : compareOffsets(offset, before[0]) > 0;
  });
}
