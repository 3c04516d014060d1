import { defineModel } from './define-model.ts';
import { type Model, refused } from './model.ts';

export type FencedLockInput =
  | Readonly<{ f: 'acquire' | 'release'; process: number }>
  | Readonly<{ f: 'write'; token: number }>;

/**
 * The process that holds the lock (null: none), the highest fence so far, and the highest fence used in a write (absent
 * if there was no write).
 */
export type FencedLockState = Readonly<{ holder: number | null; fence: number; written?: number }>;

/**
 * A lock that only its holder can release. `acquire` returns a fence: a number from 1, greater than all earlier ones, so that others
 * can refuse an earlier holder. If the answer is not a number, the fence is unknown. `write` has the fence of its client as value, and
 * must be refused after a write with a greater one.
 */
export const fencedLockModel: Model<FencedLockState, FencedLockInput, number> = defineModel<
  FencedLockState,
  FencedLockInput,
  number
>({
  name: 'fenced-lock',
  initial: { holder: null, fence: 0 },
  parse(operation) {
    const { f, process, input, output, type } = operation;
    if (f === 'release') return { input: { f, process }, output: undefined };
    if (f === 'acquire') {
      return {
        input: { f, process },
        output: type === 'ok' && Number.isSafeInteger(output) ? Number(output) : undefined,
      };
    }
    if (f === 'write' && Number.isSafeInteger(input)) return { input: { f, token: Number(input) }, output: undefined };
    throw refused('fenced-lock', operation, 'acquire, release, or write of a fence');
  },
  describe(input, answer) {
    if (input.f === 'write') return `write with fence ${input.token}`;
    return answer === undefined ? input.f : `${input.f} with fence ${answer}`;
  },
  step(state, input, answer) {
    const { holder, fence, written = 0 } = state;
    if (input.f === 'write') return input.token < written ? null : { ...state, written: input.token };
    if (input.f === 'release') return holder === input.process ? { ...state, holder: null } : null;
    if (holder !== null || (answer !== undefined && answer <= fence)) return null;
    return { ...state, holder: input.process, fence: answer ?? fence };
  },
});
