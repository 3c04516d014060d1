import { assertNever } from '#foundation';
import { areEqual } from '../history/value-interner.ts';
import { defineModel } from './define-model.ts';
import { type Model, refused } from './model.ts';
import { type RegisterState, type RegisterValue, registerModel } from './register.ts';

/** An operation of a register, or a cas that failed because the register held a value other than `from`. */
export type EtcdCasInput =
  | Readonly<{ f: 'read' }>
  | Readonly<{ f: 'write'; value: RegisterValue }>
  | Readonly<{ f: 'cas'; from: RegisterValue; to: RegisterValue }>
  | Readonly<{ f: 'failed-cas'; from: RegisterValue; to: RegisterValue }>;

/** Registers as in `register`, but a cas that ended in `fail` found a value other than the expected one. */
export const etcdCasModel: Model<RegisterState, EtcdCasInput, RegisterValue> = defineModel<
  RegisterState,
  EtcdCasInput,
  RegisterValue
>({
  name: 'etcd-cas',
  initial: { value: null },
  key: ({ value }) => JSON.stringify(value),
  observes: ({ f }) => f === 'read' || f === 'failed-cas',
  hearsFailure: ({ f }) => f === 'cas',
  parse(operation) {
    const { input, output } = registerModel.parse(operation);
    if (operation.type === 'fail' && input.f !== 'cas') throw refused('etcd-cas', operation, 'failures of cas only');
    if (input.f !== 'cas') return { input, output };
    const f = operation.type === 'fail' ? 'failed-cas' : 'cas';
    return { input: { f, from: input.from, to: input.to }, output };
  },
  describe(input, output) {
    if (input.f !== 'failed-cas') return registerModel.describe({ key: '', ...input }, output);
    return `failed cas ${JSON.stringify(input.from)} to ${JSON.stringify(input.to)}`;
  },
  step(state, input, output) {
    switch (input.f) {
      case 'read':
        return output === undefined || areEqual(output, state.value) ? state : null;
      case 'write':
        return { value: input.value };
      case 'cas':
        return areEqual(input.from, state.value) ? { value: input.to } : null;
      case 'failed-cas':
        return areEqual(input.from, state.value) ? null : state;
      default:
        return assertNever(input);
    }
  },
});
