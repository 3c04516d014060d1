import { invariant } from '#foundation';
import { type Effort, LimitReached, type Share } from './effort.ts';
import { implies, type NamedLevel } from './isolation-levels.ts';
import { type Refutation, refute } from './proof/refute.ts';
import { replayOrder } from './proof/replay-order.ts';
import { transactionsOf } from './proof/transaction.ts';
import type { Commits } from './search/commits.ts';
import { type Found, findOrder, isPartIllegal, usualStepsMax } from './search/find-order.ts';
import { illegalPart } from './search/illegal-part.ts';
import { partOf } from './search/part-of.ts';
import { renumbered } from './search/renumbered.ts';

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

/** The share of the time for the search. The rest is kept for verifying its answer, or for weaker levels. */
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
  const searched = renumbered(commits, asked, effort);
  const decide = (level: NamedLevel, share: Share): Decision['answer'] => {
    const found = effort.attempt(share, () => findOrder(searched.commits, level, effort));
    if (found instanceof LimitReached) return found;
    const rows = found.rows.map(searched.rowOf);
    return effort.attempt({}, () => verifiedAnswer(commits, { ...found, rows }, level, levels, effort));
  };
  let answer = decide(asked, { timeShare });
  if (!(answer instanceof LimitReached) && answer.kind === 'proved') return { answer, weaker: [] };
  if (!(answer instanceof LimitReached)) effort.announce(`No order of the commits satisfies ${asked.name}.`);
  const steps = levels.filter((each) => ladder.includes(each.name) && implies(asked, each) && !implies(each, asked));
  const proved: NamedLevel[] = [];
  const isProved = (level: NamedLevel): boolean => proved.some((each) => implies(each, level));
  // After a limit, the cheap levels come first. After a violation, one proof of a strong level saves those of the weaker ones.
  for (const level of answer instanceof LimitReached ? steps : steps.toReversed()) {
    const broken: readonly NamedLevel[] = answer instanceof LimitReached ? [] : answer.broken;
    if (broken.includes(level) || isProved(level)) continue;
    const next = decide(level, broken.length === 0 ? {} : { timeShare: 0.5, stepsMax: usualStepsMax(commits) });
    if (next instanceof LimitReached) {
      if (broken.length === 0) break;
    } else if (next.kind === 'proved') proved.push(level);
    else answer = { ...next, broken: [...next.broken, ...broken] };
  }
  return { answer, weaker: steps.filter(isProved) };
}

/** The replay keeps an object for each transaction, and an entry for each write. */
const replayBytesPerMicroOperation = 80;

function verifiedAnswer(
  commits: Commits,
  found: Found,
  level: NamedLevel,
  levels: readonly NamedLevel[],
  effort: Effort,
): Proved | Refuted {
  const spend = (steps: number): void => effort.spend(steps);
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
    const isIllegal = (): boolean => isPartIllegal(commits, rows, each, effort, usualStepsMax(commits));
    if (isImplied || effort.attempt({ timeShare: 1 / levels.length }, isIllegal) === true) broken.push(each);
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
