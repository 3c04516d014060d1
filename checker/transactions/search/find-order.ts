import { type Effort, LimitReached } from '../effort.ts';
import type { Level } from '../isolation-levels.ts';
import { type CertainEdges, certainEdges } from './certain-edges.ts';
import type { Commits } from './commits.ts';
import { areTimesMisleading, estimatedTimes } from './estimated-times.ts';
import { firstOrder, type Hint, recordedTimes } from './first-order.ts';
import { OrderSearch } from './order-search.ts';
import { partOf, withWitnesses } from './part-of.ts';
import { type Problem, problemOf } from './problem.ts';
import { onShortCycle, suspectsOf } from './suspects.ts';
import { Troubles } from './troubles.ts';

/** A legal order of the rows that committed, or the rows that were involved in showing that there is none. Neither is verified yet. */
export type Found = Readonly<{ kind: 'order' | 'suspects'; rows: readonly number[] }>;

/** Ten times the steps of a usual search. Attempts that may be given up get about so many. */
export function usualStepsMax({ firstVersions }: Commits): number {
  return 2_000_000 + 500 * firstVersions;
}

/**
 * Decides whether a history has a legal order of commits at a level. The search begins with the recorded times or with estimated ones. If it takes
 * long, it tries both by turns, each time for longer.
 * @throws LimitReached
 */
export function findOrder(commits: Commits, level: Level, effort: Effort): Found {
  const isMisleading = level.follows !== 'time' && areTimesMisleading(commits);
  if (isMisleading && level.view === 'prefix') {
    // A serial order is legal here too. Its stricter rules force more choices, and so make up for the missing times.
    const serial = effort.attempt({ stepsMax: 2 * usualStepsMax(commits) }, () =>
      findOrder(commits, { ...level, view: 'total', seesConflicts: true }, effort),
    );
    if (!(serial instanceof LimitReached) && serial.kind === 'order') return serial;
  }
  const problem = problemOf(commits, level, effort);
  const certain = certainEdges(problem, effort);
  const recorded = (): Hint => recordedTimes(problem);
  if (level.follows === 'time') return searchFrom(recorded(), problem, certain, effort);
  const estimated = (): Hint => estimatedTimes(problem, certain, effort);
  const hints = isMisleading ? [estimated, recorded] : [recorded, estimated];
  for (let stepsMax = 4 * usualStepsMax(commits); ; stepsMax *= 8) {
    for (const [rank, hint] of hints.entries()) {
      const found = effort.attempt({ stepsMax: rank === 0 ? stepsMax : stepsMax / 4 }, () =>
        searchFrom(hint(), problem, certain, effort),
      );
      if (!(found instanceof LimitReached)) return found;
      if (found.limit !== 'steps') throw found;
      effort.look(); // The steps of the caller may be used up too.
    }
  }
}

/** Whether the transactions in `rows` are found to be illegal by themselves within `stepsMax`. */
export function isPartIllegal(
  commits: Commits,
  rows: readonly number[],
  level: Level,
  effort: Effort,
  stepsMax: number,
): boolean {
  return (
    effort.attempt({ stepsMax }, () => findOrder(partOf(commits, rows, effort), level, effort).kind) === 'suspects'
  );
}

const stepsPerSuspect = 5_000;

function searchFrom(hint: Hint, problem: Problem, certain: CertainEdges, effort: Effort): Found {
  const first = firstOrder(problem, certain, hint, effort);
  if (first === null) return { kind: 'suspects', rows: onShortCycle(problem, certain, effort) };
  const troubles = new Troubles(problem);
  const search = new OrderSearch(problem, certain, first, hint, troubles, effort);
  for (let state = search.step(); state !== 'legal'; state = search.step()) {
    if (state !== 'searching') return { kind: 'suspects', rows: suspectsOf(problem, state) };
    if (!troubles.areDue) continue;
    for (const group of troubles.groups()) {
      const rows = withWitnesses(problem, group);
      if (isPartIllegal(problem, rows, problem.level, effort, stepsPerSuspect * rows.length))
        return { kind: 'suspects', rows };
    }
  }
  return { kind: 'order', rows: search.order };
}
