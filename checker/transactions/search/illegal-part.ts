import { ddmin } from '../../explain/ddmin.ts';
import type { Effort } from '../effort.ts';
import type { Level } from '../isolation-levels.ts';
import { none } from '../transaction-table.ts';
import { type Commits, writerOf } from './commits.ts';
import { isPartIllegal, usualStepsMax } from './find-order.ts';
import { withWitnesses } from './part-of.ts';

/** After these steps, which take about a second, a part is left as small as it has become. */
const shrinkingStepsMin = 20_000_000;

/**
 * A few transactions of an illegal history that are illegal by themselves, as ascending rows. The suspects of the search may lack some on which a
 * chain or an edge rests. So it adds their neighbours until the part is illegal, and then removes all that it can.
 * @throws LimitReached
 */
export function illegalPart(
  commits: Commits,
  suspects: readonly number[],
  level: Level,
  effort: Effort,
): readonly number[] {
  const stepsMax = usualStepsMax(commits);
  const isIllegal = (rows: readonly number[]): boolean => isPartIllegal(commits, rows, level, effort, stepsMax);
  let part: readonly number[] = [];
  for (part of growingParts(commits, suspects)) if (isIllegal(part)) break;
  let smallest = part;
  effort.attempt({ timeShare: 0.5, stepsMax: shrinkingStepsMin + stepsMax }, () =>
    ddmin(part, (rows) => {
      effort.begin('order'); // It throws at the limits of this attempt.
      if (!isIllegal(rows)) return false;
      smallest = rows;
      return true;
    }),
  );
  return smallest;
}

/** Each part has about twice as many transactions as the one before, and the last one has all. */
function* growingParts(commits: Commits, suspects: readonly number[]): Generator<readonly number[]> {
  const { table, source, reads, isCommitted } = commits;
  const part = new Set(suspects);
  let size = 0;
  yield withWitnesses(commits, suspects);
  for (const t of part) {
    for (let place = table.start[t] ?? 0; place < (table.start[t + 1] ?? 0); place++) {
      const writer = writerOf(commits, source[place] ?? none);
      if (writer !== none) part.add(writer);
      for (const read of reads.rows.subarray(reads.start[place], reads.start[place + 1]))
        part.add(table.transaction[read] ?? 0);
    }
    if (part.size < 2 * size) continue;
    size = part.size;
    yield withWitnesses(commits, [...part]);
  }
  yield withWitnesses(commits, [...part]);
  yield [...isCommitted.keys()].filter((t) => isCommitted[t] === 1);
}
