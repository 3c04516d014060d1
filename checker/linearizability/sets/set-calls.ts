import type { Word } from '../family.ts';
import type { Action } from '../general/model-calls.ts';

/** The `kind` codes for calls on a set; `a` is the element, or `noValue` for a read of the whole set. */
export const setKind: Readonly<{
  present: 0;
  absent: 1;
  add: 2;
  addAnyhow: 3;
  remove: 4;
  removeAnyhow: 5;
  readAll: 6;
}> = {
  /** The call found the element: `contains`, or an `add` that changed nothing. */
  present: 0,
  /** The call did not find the element: `contains`, or a `remove` that changed nothing. */
  absent: 1,
  /** The response shows that the call changed the set. */
  add: 2,
  /** It is unknown whether the element was present before. */
  addAnyhow: 3,
  remove: 4,
  removeAnyhow: 5,
  readAll: 6,
};

/** Encodes an action of the set model. */
export function setWord({ input, output }: Action): Word {
  if (typeof input !== 'object' || input === null || !('f' in input) || !('element' in input)) {
    return { kind: setKind.readAll, about: null };
  }
  const about = [input.element]; // in a list, because null is an element too
  const hasAnswer = typeof output === 'boolean';
  if (input.f === 'add') {
    return { kind: !hasAnswer ? setKind.addAnyhow : output ? setKind.add : setKind.present, about };
  }
  if (input.f === 'remove') {
    return { kind: !hasAnswer ? setKind.removeAnyhow : output ? setKind.remove : setKind.absent, about };
  }
  return { kind: output === true ? setKind.present : setKind.absent, about };
}
