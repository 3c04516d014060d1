import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import { defineModel } from './models/define-model.ts';
import type { AnyModel } from './models/model.ts';
import { type Done, inSequence } from './testing/in-sequence.ts';

/** A register with names that no bundled model has. */
function shelf(changes: object = {}): AnyModel {
  return defineModel<{ held: unknown }, { f: string; value: unknown }, unknown>({
    name: 'shelf',
    initial: { held: null },
    parse: ({ f, input, output }) => ({ input: { f, value: input }, output }),
    step: (state, { f, value }, seen) =>
      f === 'store' ? { held: value } : seen === undefined || seen === state.held ? state : null,
    observes: ({ f }) => f === 'look',
    ...changes,
  });
}

const store: Done = ['store', 4];
const legal = inSequence(store, ['look', null, 4]);

test.each([{}, { observes: undefined }])('a history in which no read succeeded is unknown: %#', (changes) => {
  const model = shelf(changes);
  expect(checkHistory(legal, { model }).kind).toBe('valid');
  for (const type of ['fail', 'info'])
    expect(checkHistory(inSequence(store, ['look', null, null, { type }]), { model }).kind).toBe('unknown');
});

test.each([{}, { observes: undefined }])(
  'an ignored field is refused only if it may hold the values: %#',
  (changes) => {
    const model = shelf(changes);
    const hidden = inSequence(['store', null, null, { parcel: 4 }], ['look', null, null, { parcel: 5 }]);
    expect(() => checkHistory(hidden, { model })).toThrow('--fields value=parcel');
    expect(checkHistory(hidden, { model, ignoreFields: ['parcel'] }).kind).toBe('valid');
    expect(() => checkHistory(inSequence(store, ['look', null, null, { parcel: 4 }]), { model })).toThrow(
      '--fields output=parcel',
    );
    expect(checkHistory(inSequence(['store', 4, null], ['look', null, 4, { parcel: 5 }]), { model }).kind).toBe(
      'valid',
    );
  },
);

test.each<[object, string]>([
  [{ partition: () => ['a'] }, 'returned ["a"], but must return a string'],
  [{ partition: () => ({ a: 1 }) }, 'returned {"a":1}'],
  [{ partition: ({ f }: { f: string }) => (f === 'store' ? 'a' : undefined) }, 'returned undefined'],
  [{ partition: ({ f }: { f: string }) => (f === 'store' ? 1 : '1') }, 'returned 1,'],
  [{ partition: () => Number.NaN }, 'returned NaN'],
  [{ key: String }, 'differs for different states'],
  [{ key: JSON.stringify, step: () => ({ held: new Set([4]) }) }, 'differs for different states'],
  [{ step: () => ({ ok: false }) }, 'it returned {"ok":false}'],
  [{ parse: ({ f }: { f: string }) => ({ input: { f }, output: undefined }) }, 'no result was checked'],
  [{ partition: 'key' }, 'must be a function'],
  [{ step: async () => null }, 'it returned a promise'],
  [{ step: (state: object) => [false, state] }, 'it returned [false,'],
  [{ step: (state: object) => Object.assign(state, { held: 1 }) }, 'it changed its state'],
  [{ parse: ({ f }: { f: string }) => ({ input: { f } }) }, 'must return { input, output }'],
])('a mistake in a model gives no verdict in the library: %#', (changes, words) => {
  expect(() => checkHistory(legal, { model: shelf(changes) })).toThrow(words);
});
