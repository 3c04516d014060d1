import { firstWhere } from '#foundation';
import { type KeyValueInput, type KeyValueState, keyValueModel } from '../../models/key-value.ts';
import type { AnyModel } from '../../models/model.ts';
import type { Action } from './model-calls.ts';

/** `text` is null if no `get` returns it, or a longer text that begins with it. */
type NarrowedState = Readonly<{ text: string | null }>;

const unseen: NarrowedState = { text: null };

/**
 * A model that allows the same orders of these actions, with fewer states. In a key-value store, each order of appends leaves another text.
 * All texts with which no result begins behave alike: no `get` is legal until the next `put` or `delete`. So they are one state.
 */
export function narrowedModel(model: AnyModel, actions: readonly Action[]): AnyModel {
  if (model !== keyValueModel) return model;
  const results = actions.flatMap(({ output }) => (typeof output === 'string' ? [output] : [])).sort();
  const narrowed = (state: KeyValueState): NarrowedState => {
    const next = firstWhere(0, results.length, (at) => (results[at] ?? '') >= state.text);
    return results[next]?.startsWith(state.text) === true ? state : unseen;
  };
  return {
    ...model,
    key: ({ text }: NarrowedState) => (text === null ? 'unseen' : `"${text}`),
    step(state: NarrowedState, input: KeyValueInput, output: string | undefined) {
      if (input.f === 'get') return output === undefined || output === state.text ? state : null;
      if (input.f === 'append' && state.text === null) return state;
      const next = keyValueModel.step({ text: state.text ?? '' }, input, output);
      return next && narrowed(next);
    },
  };
}
