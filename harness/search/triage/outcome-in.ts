/** Tells whether a run of either build has the symptom that a comparison is about. Pure. */

import type { Violation } from '#harness/judge';
import { isNamed } from '#nemesis';
import { isSameSite, isSameViolation, mayFollow, saysLittle } from '../lab/related-violations.ts';
import type { Outcome } from './inquiry.ts';
import type { Observed } from './observed.ts';

export type Sought = Readonly<{
  violation: Violation;
  /** Whether a violation of some run is that one, perhaps under another name. */
  isSame(other: Violation): boolean;
  /** Whether other faces of the same harm count too. */
  takesKin: boolean;
  /** Whether only the baseline has had this other violation. It may end its runs before they get far enough. */
  isOnlyOld(other: Violation): boolean;
}>;

export function outcomeIn(run: Observed, { violation, isSame, takesKin, isOnlyOld }: Sought): Outcome {
  const { symptoms, violations = [], verdict, sentence, trace } = run;
  const exact = symptoms.find(isSame);
  const found = exact ?? symptoms.find((one) => takesKin && isKin(violation, one));
  if (found !== undefined) return { is: 'fails', onset: found.onset, isExact: exact !== undefined };
  const isHidden = violations.some((other) => isOnlyOld(other) && mayHide(other, violation));
  if (run.lacksHolds) return { is: 'void', why: 'it lacks the functions in which threads were delayed' };
  return verdict === 'unknown' || run.hasEndedEarly || isHidden
    ? { is: 'void', why: sentence }
    : { is: 'passes', trace };
}

/** Whether two crashes are the same, apart from the `unshared` functions, which only one of the builds has. */
export function isSameButForNames(now: Violation, old: Violation, unshared: ReadonlySet<string>): boolean {
  if (isSameViolation(now, old)) return true;
  const [one, other] = [now, old].map(({ kind, place }) => {
    if (!place || !kind.endsWith(` in ${place}`)) return null;
    const all = place.split(' < ');
    const shared = all.filter((name) => ![...unshared].some((whole) => isNamed(whole, name)));
    return { words: kind.slice(0, -place.length), shared, hasOthers: shared.length < all.length };
  });
  if (!one || !other || one.words !== other.words || !(one.hasOthers || other.hasOthers)) return false;
  // A kind has only the innermost functions, so a new one pushes the outermost out.
  return one.shared.every((name, at) => name === (other.shared[at] ?? name));
}

/** Which check sees wrong data first is chance. So are the words of a start on damaged files, the errors of a stuck cluster, and the caller of a crash. */
export function isKin(one: Violation, other: Violation): boolean {
  const both = [one, other];
  if (isSameSite(one, other) || both.every((own) => own.family === 'stuck' && saysLittle(own))) return true;
  return (mayFollow(one, other) && mayFollow(other, one)) || both.every(({ isAtStart }) => isAtStart === true);
}

/** A run goes on after a wrong answer, so a crash would still show. A user's check comes last, and hides only its own messages. */
function mayHide(other: Violation, sought: Violation): boolean {
  if (other.isCustom === true) return sought.isCustom === true;
  return other.family !== 'data' || sought.family !== 'report';
}
