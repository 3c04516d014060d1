import { checkedModel } from './checked-model.ts';
import { canonicalJson, outsideJson } from './json.ts';
import { type Model, ModelError } from './model.ts';

/** The definition of a model. `defineModel` adds the missing functions. */
export type ModelDefinition<State extends object, Input, Output> = Omit<
  Model<State, Input, Output>,
  'key' | 'describe'
> &
  Partial<Pick<Model<State, Input, Output>, 'key' | 'describe'>>;

/**
 * Defines your own model. Only `name`, `initial`, `parse` and `step` are required. By default, two states are the same if their JSON
 * is equal, and an operation is described by its input and output. States that JSON cannot represent (a Map, a class) need a `key`.
 * Test the model with `modelLaws`.
 *
 * ```ts
 * import { checkHistory, defineModel } from 'ballotproof/checker';
 *
 * // A light with a switch. Each press returns whether the light is on now.
 * const light = defineModel<{ on: boolean }, null, boolean>({
 *   name: 'light',
 *   initial: { on: false },
 *   parse: ({ output, type }) => ({ input: null, output: type === 'ok' ? output === true : undefined }),
 *   step: ({ on }, _press, told) => (told === undefined || told === !on ? { on: !on } : null),
 * });
 * const press = (process: number, type: 'invoke' | 'ok', value: unknown) => ({ process, type, f: 'press', value });
 * // Process 2 has pressed before process 1.
 * const history = [press(1, 'invoke', null), press(2, 'invoke', null), press(1, 'ok', false), press(2, 'ok', true)];
 * console.log(checkHistory(history, { model: light }).kind); // → valid
 * ```
 * @throws ModelError if a part is missing. The search throws it if a state without a `key` is not JSON.
 */
export function defineModel<State extends object, Input, Output>(
  definition: ModelDefinition<State, Input, Output>,
): Model<State, Input, Output> {
  return checkedModel({
    key: (state) => jsonKey(definition.name, state),
    describe: (input, output) =>
      output === undefined ? canonicalJson(input) : `${canonicalJson(input)} -> ${canonicalJson(output)}`,
    ...definition,
  });
}

function jsonKey(name: string, state: object): string {
  const found = outsideJson(state);
  if (found === null) return canonicalJson(state);
  throw new ModelError(
    `the state of the ${name} model holds ${found}, which JSON cannot represent; give the model a \`key\``,
  );
}
