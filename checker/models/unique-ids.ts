import { defineModel } from './define-model.ts';
import { isScalar, type Scalar } from './json.ts';
import { type Model, refused } from './model.ts';

export type UniqueIdsInput = Readonly<{ f: 'generate' }>;

/** The ids that were returned, as sorted JSON texts. */
export type UniqueIdsState = Readonly<{ given: readonly string[] }>;

/** A generator that returns each id at most once. */
export const uniqueIdsModel: Model<UniqueIdsState, UniqueIdsInput, Scalar> = defineModel<
  UniqueIdsState,
  UniqueIdsInput,
  Scalar
>({
  name: 'unique-ids',
  initial: { given: [] },
  parse(operation) {
    const { f, output, type } = operation;
    if (f !== 'generate' || (type === 'ok' && (!isScalar(output) || output === null))) {
      throw refused('unique-ids', operation, 'generate with a number or a string as response');
    }
    return { input: { f }, output: type === 'ok' && isScalar(output) ? output : undefined };
  },
  describe: (_generate, output) => (output === undefined ? 'generate' : `generate ${JSON.stringify(output)}`),
  step(state, _generate, output) {
    if (output === undefined) return state; // the id is unknown, so it contradicts nothing
    const id = JSON.stringify(output);
    return state.given.includes(id) ? null : { given: [...state.given, id].toSorted() };
  },
});
