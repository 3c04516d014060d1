import type { Effort } from '../effort.ts';
import type { Level } from '../isolation-levels.ts';
import { type Commits, readersOf, sourcesOf } from './commits.ts';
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
  effort.attempt({ timeShare: 0.5, stepsMax: shrinkingStepsMin + stepsMax }, () => {
    // More transactions never make a part legal. So a piece that was needed once stays needed, and one pass for each size is enough.
    for (let size = 2 ** Math.floor(Math.log2(part.length / 2)); size >= 1; size /= 2) {
      for (let end = part.length; end > 0; end -= size) {
        effort.look();
        const rest = [...part.slice(0, Math.max(0, end - size)), ...part.slice(end)];
        if (isIllegal(rest)) part = rest;
      }
    }
  });
  return part;
}

/** Adds the writers that the part has read, then also its readers, and at last all transactions. It yields the part each time that it has doubled. */
function* growingParts(commits: Commits, suspects: readonly number[]): Generator<readonly number[]> {
  yield withWitnesses(commits, suspects);
  const part = new Set(suspects.flatMap((t) => [t, ...sourcesOf(commits, t)]));
  let size = 0;
  for (const t of part) {
    if (part.size >= 2 * size) {
      size = part.size;
      yield withWitnesses(commits, [...part]);
    }
    for (const neighbour of [...sourcesOf(commits, t), ...readersOf(commits, t)]) part.add(neighbour);
  }
  yield withWitnesses(commits, [...part]);
  yield [...commits.isCommitted.keys()].filter((t) => commits.isCommitted[t] === 1);
}
