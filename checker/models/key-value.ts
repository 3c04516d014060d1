import { defineModel } from './define-model.ts';
import { type Model, refused } from './model.ts';

export type KeyValueInput =
  | Readonly<{ f: 'get' }>
  | Readonly<{ f: 'delete' }>
  | Readonly<{ f: 'put' | 'append'; text: string }>;

export type KeyValueState = Readonly<{ text: string }>;

/** A string store with `get`, `put`, `append` and `delete`. Each key starts empty, and null is the same as "". */
export const keyValueModel: Model<KeyValueState, KeyValueInput, string> = defineModel<
  KeyValueState,
  KeyValueInput,
  string
>({
  name: 'key-value',
  initial: { text: '' },
  key: ({ text }) => text,
  observes: ({ f }) => f === 'get',
  parse(operation) {
    const { f, input, output, type } = operation;
    if (f === 'get' && type !== 'ok') return { input: { f }, output: undefined };
    if (f === 'get' && typeof output === 'string') return { input: { f }, output };
    if (f === 'get' && output === null) return { input: { f }, output: '' };
    if (f === 'delete') return { input: { f }, output: undefined };
    if ((f === 'put' || f === 'append') && typeof input === 'string')
      return { input: { f, text: input }, output: undefined };
    throw refused('key-value', operation, 'get, put, append or delete with strings');
  },
  describe(input, output) {
    const text = 'text' in input ? input.text : output;
    return text === undefined ? input.f : `${input.f} ${JSON.stringify(text)}`;
  },
  step(state, input, output) {
    if (input.f === 'get') return output === undefined || output === state.text ? state : null;
    if (input.f === 'delete') return { text: '' };
    return { text: input.f === 'put' ? input.text : state.text + input.text };
  },
});
