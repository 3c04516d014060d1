import { ModelError } from '../models/model.ts';
import { checkWatch } from '../watch/check-watch.ts';
import { bankSentence, checkBank } from './check-bank.ts';
import { checkBroadcast } from './check-broadcast.ts';
import { type CommentsError, checkComments } from './check-comments.ts';
import { type CounterResult, checkCounter } from './check-counter.ts';
import { checkEchoHistory } from './check-echo.ts';
import { checkLongFork } from './check-long-fork.ts';
import { checkMonotonic } from './check-monotonic.ts';
import { checkSequential } from './check-sequential.ts';
import { checkSessions, sessionsSentence } from './check-sessions.ts';
import { checkSet } from './check-set.ts';
import { checkSetFull, type SetFullResult } from './check-set-full.ts';
import { checkTotalQueue } from './check-total-queue.ts';
import { checkUniqueIds } from './check-unique-ids.ts';
import { type InitialState, type PlainChecker, plainChecker, sameWrongs } from './plain-checker.ts';
import {
  commentsSentence,
  counterSentence,
  elementsSentence,
  longForkSentence,
  monotonicSentence,
  sequentialSentence,
  setFullSentence,
  setLinearizableSentence,
  uniqueIdsSentence,
} from './plain-sentences.ts';

/**
 * The plain checkers by name, using Jepsen's names where they exist. The prefix is `jepsen-` if a model in `namedModels` has the same
 * name.
 */
const checkers: ReadonlyMap<string, PlainChecker> = new Map<string, PlainChecker>([
  [
    'bank',
    plainChecker(
      (table, initial) => checkBank(table, initial === undefined ? {} : holdings(initial)),
      sameWrongs(({ firstError, total }) => [[firstError?.type, firstError?.index, total]]),
      bankSentence,
    ),
  ],
  [
    'broadcast',
    plainChecker(
      (table) => checkBroadcast(table),
      sameElements(({ lost }) => lost),
      (result) => elementsSentence(result),
    ),
  ],
  [
    'comments',
    plainChecker(
      (table) => checkComments(table),
      sameElements(({ errors }) => errors.map(callOfRead)),
      commentsSentence,
    ),
  ],
  [
    'echo',
    plainChecker(
      checkEchoHistory,
      sameWrongs(({ errors }) => errors.map(({ index }) => index)),
      ({ errors }) => errors[0]?.sentence ?? null,
    ),
  ],
  ['jepsen-counter', plainChecker((table) => checkCounter(table), isAsFarOff, counterSentence)],
  [
    'jepsen-set',
    plainChecker(
      (table) => checkSet(table),
      sameElements(({ lost }) => lost),
      (result) => elementsSentence(result),
    ),
  ],
  [
    'jepsen-unique-ids',
    plainChecker(
      (table) => checkUniqueIds(table),
      sameWrongs(({ duplicated }) => duplicated.map(([id]) => id)),
      uniqueIdsSentence,
    ),
  ],
  [
    'long-fork',
    plainChecker(
      (table) => checkLongFork(table),
      sameElements(({ forks }) =>
        forks.map((fork) => fork.map(({ invokeIndex }) => invokeIndex).sort((a, b) => a - b)),
      ),
      longForkSentence,
    ),
  ],
  [
    'monotonic',
    plainChecker(
      (table) => checkMonotonic(table),
      sameWrongs(({ regressions }) => regressions.map(({ key, later }) => [key, later.invokeIndex])),
      monotonicSentence,
    ),
  ],
  [
    'sequential',
    plainChecker(
      (table) => checkSequential(table),
      sameWrongs(({ bad }) => bad.map(({ invokeIndex }) => invokeIndex)),
      sequentialSentence,
    ),
  ],
  [
    'sessions',
    plainChecker(
      (table) => checkSessions(table),
      sameWrongs(({ regressions }) => regressions.map(({ later }) => later.invokeIndex)),
      sessionsSentence,
    ),
  ],
  [
    'set-full',
    plainChecker(
      (table) => checkSetFull(table),
      sameSetWrongs(({ duplicated }) => duplicated),
      setFullSentence,
    ),
  ],
  [
    'set-linearizable',
    plainChecker(
      (table) => checkSetFull(table, { linearizable: true }),
      sameSetWrongs(({ duplicated, stale }) => [...duplicated, ...stale.map(isStale)]),
      setLinearizableSentence,
    ),
  ],
  [
    'total-queue',
    plainChecker(
      (table) => checkTotalQueue(table),
      sameElements(({ lost }) => lost),
      (result) => elementsSentence(result),
    ),
  ],
  [
    'watch',
    plainChecker(
      (table) => checkWatch(table),
      sameWrongs(({ errors }) => errors.map(({ type, index, revision }) => [type, index, revision])),
      ({ errors }) => errors[0]?.sentence ?? null,
    ),
  ],
]);

/** The names of all plain checkers. */
export const plainCheckerNames: readonly string[] = [...checkers.keys()];

/** The plain checker with this name; undefined if there is none. */
export function plainCheckerNamed(name: string): PlainChecker | undefined {
  return checkers.get(name);
}

function holdings(initial: InitialState): Readonly<{ accounts: readonly string[]; total: number }> {
  let total = 0;
  for (const [account, amount] of Object.entries(initial)) {
    if (typeof amount !== 'number')
      throw new ModelError(`account ${JSON.stringify(account)} of a bank must hold a number`);
    total += amount;
  }
  return { accounts: Object.keys(initial), total };
}

function callOfRead({ read }: CommentsError): number {
  return read.invokeIndex;
}

/** If the part has `wrongs`, only these are compared. Unexpected elements may come from writes that were left out. */
function sameElements<Result extends Readonly<{ unexpected: readonly unknown[] }>>(
  wrongs: (result: Result) => readonly unknown[],
): (part: Result, whole: Result) => boolean {
  const isAsWrong = sameWrongs(wrongs);
  const makesUpSame = sameWrongs<Result>(({ unexpected }) => unexpected);
  return (part, whole) => (wrongs(part).length > 0 ? isAsWrong : makesUpSame)(part, whole);
}

/** The headline of a set names a lost element if there is one, so the part has to show one too. */
function sameSetWrongs(
  others: (result: SetFullResult) => readonly unknown[],
): (part: SetFullResult, whole: SetFullResult) => boolean {
  const isAsWrong = sameElements<SetFullResult>((result) => [...result.lost.map(isLost), ...others(result)]);
  return (part, whole) => (whole.lostCount === 0 || part.lostCount > 0) && isAsWrong(part, whole);
}

/** Marks an element as lost, because the same element can also be duplicated. */
function isLost(element: unknown): Readonly<{ lost: unknown }> {
  return { lost: element };
}

function isStale(element: unknown): Readonly<{ stale: unknown }> {
  return { stale: element };
}

/** Whether each read that is out of bounds in the part is also out of bounds, in the same direction, in the whole. */
function isAsFarOff(part: CounterResult, whole: CounterResult): boolean {
  return part.errors.every(([least, actual, most]) =>
    whole.errors.some(
      ([wholeLeast, wholeActual, wholeMost]) =>
        Object.is(actual, wholeActual) && (actual < least ? least <= wholeLeast : most >= wholeMost),
    ),
  );
}
