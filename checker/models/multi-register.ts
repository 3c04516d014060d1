import { defineModel } from './define-model.ts';
import { isScalar, type Scalar } from './json.ts';
import { type Attempt, type Model, refused } from './model.ts';

/** A read (`value` is undefined if its result is unknown) or a write of one register. */
export type RegisterAccess = Readonly<{ f: 'read' | 'write'; register: string; value?: Scalar }>;

/** The values of all non-null registers. */
export type MultiRegisterState = Readonly<Record<string, Scalar>>;

/**
 * Multiple registers, where one operation reads and writes any number of them atomically. Its value is a list of
 * `["read", register, value]` and `["write", register, value]`, also spelt `r` and `w`. `initial` holds the initial
 * values; other registers start as null. If `nilReads` is `unknown`, a read of null is always legal, as in Knossos.
 */
export function multiRegisterModel(
  initial: MultiRegisterState = {},
  nilReads: 'value' | 'unknown' = 'value',
): Model<MultiRegisterState, readonly RegisterAccess[], never> {
  return defineModel({
    name: 'multi-register',
    initial,
    observes: (accesses) => accesses.every(({ f }) => f === 'read'),
    parse: (operation) => ({ input: accessesOf(operation, nilReads), output: undefined }),
    describe: (accesses) =>
      accesses
        .map(({ f, register, value }) => `${f} ${register}${value === undefined ? '' : ` = ${JSON.stringify(value)}`}`)
        .join(', '),
    step(state, accesses) {
      let next = state;
      for (const { f, register, value } of accesses) {
        if (f === 'write') next = { ...next, [register]: value ?? null };
        else if (value !== undefined && value !== (Object.hasOwn(next, register) ? (next[register] ?? null) : null))
          return null;
      }
      return next;
    },
  });
}

/** The accesses with the values of the answer. Without an answer, the values of reads are unknown. */
function accessesOf(operation: Attempt, nilReads: 'value' | 'unknown'): readonly RegisterAccess[] {
  const { f, input, output, type } = operation;
  const list = type === 'ok' && output !== undefined ? output : input;
  if (f === 'read' || f === 'write')
    return accessesOf({ ...operation, f: 'txn', input: tagged(f, input), output: tagged(f, output) }, nilReads);
  if (!Array.isArray(list)) throw refused('multi-register', operation, 'a list of reads and writes');
  return list.map((access: unknown): RegisterAccess => {
    if (Array.isArray(access)) {
      const [kind, register, value]: unknown[] = access;
      if (isName(register) && isScalar(value ?? null)) {
        const known = isScalar(value) ? value : null;
        if (kind === 'write' || kind === 'w') return { f: 'write', register: String(register), value: known };
        if (kind === 'read' || kind === 'r') {
          const isKnown = type === 'ok' && (known !== null || nilReads === 'value');
          return isKnown
            ? { f: 'read', register: String(register), value: known }
            : { f: 'read', register: String(register) };
        }
      }
    }
    throw refused('multi-register', operation, '["read", register, value] and ["write", register, value]');
  });
}

/** Converts `{x: 1, y: 2}` to a list of accesses of one kind. Other values are returned unchanged. */
function tagged(f: string, value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  return Object.entries(value).map(([register, held]) => [f, register, held]);
}

function isName(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}
