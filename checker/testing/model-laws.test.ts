import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import { tableOfOps } from '../history/table-rows.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import { defineModel } from '../models/define-model.ts';
import type { AnyModel } from '../models/model.ts';
import { modelNamed, modelNames, namedModels } from '../models/named-models.ts';
import { historyOf } from './history-of.ts';
import { modelLaws, type Sample } from './model-laws.ts';
import { objectShapes } from './object-shapes.ts';
import { randomNumbers } from './random-numbers.ts';

/** Sample operations of every kind in the shape, with all possible responses. */
function samplesOf(name: string): readonly Sample<unknown, unknown>[] {
  const shape = objectShapes[name];
  if (shape === undefined) throw new RangeError(name);
  const random = randomNumbers(7);
  let fresh = 0;
  const requests = Array.from({ length: 12 }, () => shape.request(random, () => fresh++));
  const samples = requests.flatMap((request) =>
    shape
      .answers(request)
      .slice(0, 8)
      .flatMap((answer) =>
        (['ok', 'info'] as const).map((type) => {
          const output = type === 'ok' ? answer : undefined;
          return shape.model.parse({
            process: 1,
            f: request.f,
            key: null,
            input: request.value,
            output,
            type,
            invokeIndex: 0,
          });
        }),
      ),
  );
  // The time of the laws grows with the square of the samples, and many are equal.
  return samples.filter((sample, place) => samples.findIndex((other) => isDeepStrictEqual(other, sample)) === place);
}

test.each(Object.keys(objectShapes))('the %s model obeys the laws', (name) => {
  const shape = objectShapes[name];
  expect(shape && modelLaws(shape.model, samplesOf(name))).toEqual([]);
});

test('every named model is checked against the laws', () => {
  const held = new Set(Object.values(objectShapes).map(({ model }) => model.name));
  expect(modelNames.filter((name) => !held.has(name))).toEqual([]);
});

type Count = { count: number };
const honest = { name: 'count', initial: { count: 0 }, parse: () => ({ input: 1, output: undefined }) };
const nextOf = ({ count }: Count): Count => ({ count: (count + 1) % 5 });

test.each<[string, AnyModel]>([
  [
    'mutates its arguments',
    defineModel<Count, number, number>({
      ...honest,
      step: (state) => {
        state.count = (state.count + 1) % 5;
        return state;
      },
    }),
  ],
  ['two results', defineModel<Count, number, number>({ ...honest, step: alternating() })],
  ['observes, and changes', defineModel<Count, number, number>({ ...honest, observes: () => true, step: nextOf })],
  [
    'differ',
    defineModel<Count, number, number>({
      ...honest,
      key: ({ count }) => (count === 2 ? '0' : String(count)),
      step: nextOf,
    }),
  ],
  [
    'illegal without one',
    defineModel<Count, number, number>({
      ...honest,
      step: (state, _input, output) => (output === undefined ? null : nextOf(state)),
    }),
  ],
  [
    'outline and step differ',
    defineModel<Count, number, number>({
      ...honest,
      step: nextOf,
      outline: () => ({ leaves: { count: 3 } }),
    }),
  ],
])('a model that breaks a law is detected: %s', (complaint, model) => {
  const broken = modelLaws(model, [
    { input: 1, output: undefined },
    { input: 1, output: 2 },
  ]);
  expect(broken.join('\n')).toContain(complaint);
});

function alternating(): (state: Count) => Count {
  let calls = 0;
  return ({ count }) => ({ count: (count + 1 + (calls++ % 2)) % 5 });
}

test('models are found by name and by alias, and an unknown name is rejected', () => {
  expect(modelNamed('cas-register')).toBe(namedModels.register.model);
  expect(modelNamed('kv').name).toBe('key-value');
  expect(() => modelNamed('tree')).toThrow(/unknown model "tree"; known: register, /);
});

test.each(modelNames)('an operation unknown to the %s model is rejected with its position', (name) => {
  const table = tableOfOps(historyOf('1 invoke dance 3\n1 ok dance 3'));
  expect(() => modelNamed(name).parse(attemptOf(table, 0))).toThrow(/op 0: the .* model expects/);
});
