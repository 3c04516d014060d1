import { invariant } from '#foundation';
import { type Effort, LimitReached } from './effort.ts';
import { implies, type NamedLevel } from './isolation-levels.ts';
import { type Refutation, refute } from './proof/refute.ts';
import { replayOrder } from './proof/replay-order.ts';
import { transactionsOf } from './proof/transaction.ts';
import type { Commits } from './search/commits.ts';
import { findOrder, isPartIllegal, usualStepsMax } from './search/find-order.ts';
import { illegalPart } from './search/illegal-part.ts';
import { partOf } from './search/part-of.ts';

/** A level, with an order of commits that a replay has verified. */
export type Proved = Readonly<{ kind: 'proved'; level: NamedLevel; order: readonly number[] }>;

/** A few rows that are illegal by themselves at each of the levels in `broken`. The refutation is for `level`, the weakest that the asked one implies. */
export type Refuted = Readonly<{
  kind: 'refuted';
  level: NamedLevel;
  broken: readonly NamedLevel[];
  rows: readonly number[];
  refutation: Refutation;
}>;

/** The answer for a level. If that is not proved, `weaker` has the weaker levels that are, the strongest last. */
export type Decision = Readonly<{ answer: Proved | Refuted | LimitReached; weaker: readonly NamedLevel[] }>;

/** The rest of the time is kept for weaker levels. */
const timeShare = 0.8;
/** The weaker levels that are tried, which are the best known ones. */
const ladder = ['read-committed', 'read-atomic', 'causal-cerone', 'snapshot-isolation', 'serializable'];

/**
 * Decides `asked`, which is one of `levels`. If it cannot be proved, weaker levels are decided too. They tell what the history does satisfy, and may
 * show a worse anomaly.
 */
export function decideLevel(
  commits: Commits,
  asked: NamedLevel,
  levels: readonly NamedLevel[],
  effort: Effort,
): Decision {
  let answer = effort.attempt({ timeShare }, () => verifiedAnswer(commits, asked, levels, effort));
  const weaker: NamedLevel[] = [];
  for (const level of levels.filter(
    (each) => ladder.includes(each.name) && implies(asked, each) && !implies(each, asked),
  )) {
    if (!(answer instanceof LimitReached) && (answer.kind === 'proved' || answer.broken.includes(level))) continue;
    const stepsMax = answer instanceof LimitReached ? Number.POSITIVE_INFINITY : usualStepsMax(commits);
    const next = effort.attempt({ stepsMax }, () => verifiedAnswer(commits, level, levels, effort));
    if (next instanceof LimitReached) break;
    if (next.kind === 'proved') weaker.push(level);
    else answer = { ...next, broken: [...next.broken, ...(answer instanceof LimitReached ? [] : answer.broken)] };
  }
  return { answer, weaker };
}

/** The replay keeps an object for each transaction, and an entry for each write. */
const replayBytesPerMicroOperation = 80;

function verifiedAnswer(
  commits: Commits,
  level: NamedLevel,
  levels: readonly NamedLevel[],
  effort: Effort,
): Proved | Refuted {
  const spend = (steps: number): void => effort.spend(steps);
  const found = effort.attempt({}, () => findOrder(commits, level, effort));
  if (found instanceof LimitReached) throw found;
  if (found.kind === 'order') {
    effort.reserve(replayBytesPerMicroOperation * commits.firstVersions);
    const flaw = replayOrder(transactionsOf(commits.table), found.rows, level, commits.assumed, spend);
    invariant(flaw === null, 'the replay accepts the order of commits that the search found', {
      level: level.name,
      flaw,
    });
    return { kind: 'proved', level, order: found.rows };
  }
  const rows = illegalPart(commits, found.rows, level, effort);
  const broken: NamedLevel[] = [];
  for (const each of levels) {
    const isImplied = [level, ...broken].some((other) => implies(each, other));
    if (isImplied || isPartIllegal(commits, rows, each, effort, usualStepsMax(commits))) broken.push(each);
  }
  const weakest = broken.find((each) => implies(level, each)) ?? level;
  const part = partOf(commits, rows, effort);
  const refutation = refute(transactionsOf(part.table), weakest, part.assumed, spend);
  invariant(refutation !== null, 'the transactions that the search blames are illegal by themselves', {
    level: weakest.name,
    rows,
  });
  return { kind: 'refuted', level: weakest, broken, rows, refutation };
}
