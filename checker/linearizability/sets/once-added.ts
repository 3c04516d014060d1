import { neverReturned } from '../../history/operation-table.ts';
import type { Calls } from '../decider.ts';
import { setKind } from './set-calls.ts';

/**
 * Whether the calls `own`, all on one element of a set, have a legal order; null if more than one call adds it or more
 * than one removes it. O(n).
 *
 * The element is present from the add to the removal (or to the end). A call that found it needs a moment between the
 * two; a call that did not needs a moment outside. So the add should be as late and the removal as early as the calls
 * that found it allow: the add just before their first return, and the removal just after their last invocation. It
 * remains to check whether a call that did not find it lies in between.
 */
export function isOnceAddedLegal(calls: Calls, own: Int32Array): boolean | null {
  const facts = factsOf(calls, own);
  if (facts === null) return null;
  const { add, remove, presents } = facts;
  const mustHappen = (each: number): boolean => each !== -1 && calls.ret[each] !== neverReturned;
  const hasAnswer = remove !== -1 && calls.kind[remove] === setKind.remove;
  const isNeverThere = presents === 0 && !mustHappen(add) && !(mustHappen(remove) && hasAnswer);
  if (isNeverThere) return true;
  if (add === -1) return false;
  return isKept(calls, facts) || (remove !== -1 && isRemoved(calls, own, facts));
}

type Facts = Readonly<{
  /** The call that adds the element and the call that removes it; -1 if there is none. */
  add: number;
  remove: number;
  /**
   * For calls that found it: their count, first return and last invocation. For calls that did not: their last
   * invocation.
   */
  presents: number;
  presentRet: number;
  presentCall: number;
  absentCall: number;
}>;

function factsOf({ kind, call, ret }: Calls, own: Int32Array): Facts | null {
  let add = -1;
  let remove = -1;
  let presents = 0;
  let presentRet = neverReturned;
  let presentCall = -1;
  let absentCall = -1;
  for (const each of own) {
    switch (kind[each] ?? setKind.readAll) {
      case setKind.present:
        presents++;
        presentRet = Math.min(presentRet, ret[each] ?? 0);
        presentCall = Math.max(presentCall, call[each] ?? 0);
        break;
      case setKind.absent:
        absentCall = Math.max(absentCall, call[each] ?? 0);
        break;
      case setKind.add:
      case setKind.addAnyhow:
        if (add !== -1) return null;
        add = each;
        break;
      case setKind.remove:
      case setKind.removeAnyhow:
        if (remove !== -1) return null;
        remove = each;
        break;
      default: // whole-set reads do not belong to an element
    }
  }
  return { add, remove, presents, presentRet, presentCall, absentCall };
}

/** Whether the element may stay once it was added: a removal never happened, or came before and changed nothing. */
function isKept({ kind, call, ret }: Calls, { add, remove, presentRet, absentCall }: Facts): boolean {
  let earliest = Math.max(call[add] ?? 0, absentCall);
  if (remove !== -1 && ret[remove] !== neverReturned) {
    if (kind[remove] === setKind.remove) return false;
    earliest = Math.max(earliest, call[remove] ?? 0);
  }
  return earliest < Math.min(ret[add] ?? 0, presentRet);
}

function isRemoved(
  { kind, call, ret }: Calls,
  own: Int32Array,
  { add, remove, presentRet, presentCall }: Facts,
): boolean {
  const latestAdd = Math.min(ret[add] ?? 0, presentRet, ret[remove] ?? 0);
  const earliestRemoval = Math.max(call[remove] ?? 0, presentCall, call[add] ?? 0);
  if ((call[add] ?? 0) >= latestAdd || earliestRemoval >= (ret[remove] ?? 0)) return false;
  return own.every(
    (each) => kind[each] !== setKind.absent || (call[each] ?? 0) < latestAdd || (ret[each] ?? 0) > earliestRemoval,
  );
}
