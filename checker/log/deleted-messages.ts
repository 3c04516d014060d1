import type { LogContents } from './log-contents.ts';
import type { LogFindings } from './log-findings.ts';
import type { Log, Send } from './log-history.ts';
import { compareOffsets, laterOffset, type Offset } from './offset.ts';

/** A poll that said that the messages before `start` were deleted. */
type Deletion = Readonly<{ row: number; start: Offset }>;

/** Leaves out the sends before the latest start that a poll has reported. */
export function withoutDeleted(sends: readonly Send[], log: Log): readonly Send[] {
  const start = deletionsIn(log).reduce<Offset | null>((last, each) => laterOffset(last, each.start), null);
  return start === null ? sends : sends.filter(({ offset }) => offset === null || compareOffsets(offset, start) >= 0);
}

/** Reports messages that got an offset below a start which was reported before their send began. Its consumer never gets them. */
export function findSendsBelowStart(log: Log, contents: LogContents, findings: LogFindings): void {
  const { ret } = findings.table;
  const ahead = deletionsIn(log).toSorted((one, other) => (ret[other.row] ?? 0) - (ret[one.row] ?? 0));
  let highest: Deletion | null = null;
  for (const send of log.sends) {
    for (let next = ahead.at(-1); next !== undefined && findings.precedes(next.row, send.row); next = ahead.at(-1)) {
      if (highest === null || compareOffsets(next.start, highest.start) > 0) highest = next;
      ahead.pop();
    }
    if (highest === null) continue;
    const { row, start } = highest;
    const entry = contents.entryOf(send);
    if (entry === null || compareOffsets(entry.offset, start) >= 0) continue;
    findings.add('below-start', log, () => ({
      rows: [row, send.row, entry.shownBy],
      how: `a poll said that all messages before offset ${start} were deleted, but ${contents.describe(entry)}, and its send began later`,
    }));
  }
}

function deletionsIn({ polls }: Log): readonly Deletion[] {
  return polls.flatMap(({ row, start }) => (start === null ? [] : { row, start }));
}
