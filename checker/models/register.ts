import { assertNever } from '#foundation';
import { areEqual } from '../history/value-interner.ts';
import { canonicalJson, isScalar } from './json.ts';
import { type Model, refused } from './model.ts';

/** The value of a register: any JSON value; null until the first write. */
export type RegisterValue = unknown;

export type RegisterInput =
  | Readonly<{ f: 'read'; key: string }>
  | Readonly<{ f: 'write'; key: string; value: RegisterValue }>
  | Readonly<{ f: 'cas'; key: string; from: RegisterValue; to: RegisterValue }>;

/** The value is wrapped in an object, because a bare null from `step` means "not legal". */
export type RegisterState = Readonly<{ value: RegisterValue }>;

/** Registers with read, write and compare-and-set; one per key, initially null. Only the responses of reads are checked. */
export const registerModel: Model<RegisterState, RegisterInput, RegisterValue> = {
  name: 'register',
  initial: { value: null },
  key: ({ value }) => (isScalar(value) ? JSON.stringify(value) : canonicalJson(value)),
  observes: (input) => input.f === 'read',

  parse(operation) {
    const key = JSON.stringify(operation.key);
    const { f, input } = operation;
    if (f === 'read') {
      const isAnswered = operation.type === 'ok';
      return { input: { f, key }, output: isAnswered ? operation.output : undefined };
    }
    if (f === 'write') return { input: { f, key, value: input }, output: undefined };
    if (f === 'cas' && Array.isArray(input) && input.length === 2) {
      return {
        input: { f, key, from: input[0], to: input[1] },
        output: undefined,
      };
    }
    throw refused('register', operation, 'read, write, or cas with [from, to]');
  },

  step(state, input, output) {
    switch (input.f) {
      case 'read':
        return output === undefined || areEqual(output, state.value) ? state : null;
      case 'write':
        return { value: input.value };
      case 'cas':
        return areEqual(input.from, state.value) ? { value: input.to } : null;
      default:
        return assertNever(input);
    }
  },

  outline(input, output) {
    switch (input.f) {
      case 'read':
        return output === undefined ? {} : { needs: { value: output } };
      case 'write':
        return { leaves: { value: input.value } };
      case 'cas':
        return areEqual(input.from, input.to)
          ? { needs: { value: input.from } }
          : { needs: { value: input.from }, leaves: { value: input.to } };
      default:
        return assertNever(input);
    }
  },

  describe(input, output) {
    switch (input.f) {
      case 'read':
        return output === undefined ? 'read' : `read ${JSON.stringify(output)}`;
      case 'write':
        return `write ${JSON.stringify(input.value)}`;
      case 'cas':
        return `cas ${JSON.stringify(input.from)} to ${JSON.stringify(input.to)}`;
      default:
        return assertNever(input);
    }
  },
};
