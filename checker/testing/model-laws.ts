import { canonicalJson } from '../models/json.ts';
import type { Model } from '../models/model.ts';

/** An operation as returned by the model's `parse`. */
export type Sample<Input, Output> = Readonly<{ input: Input; output: Output | undefined }>;

/**
 * Tests a model: returns one sentence for each rule that the model breaks, and an empty list if it breaks none. Give a few
 * operations of every kind, with right and with wrong results. The rules are tested in all states that these operations
 * reach, up to `statesMax` (default: 200).
 *
 * - `step` gives the same result each time, and changes neither the state nor the operation.
 * - Two states with the same `key` behave the same.
 * - An operation for which `observes` is true does not change the state.
 * - An operation that is legal with a result is legal without one.
 * - `outline`, if the model has it, agrees with `step`.
 *
 * ```ts
 * import { defineModel } from 'ballotproof/checker';
 * import { modelLaws } from 'ballotproof/checker/testing';
 *
 * const counter = defineModel<{ count: number }, string, number>({
 *   name: 'counter',
 *   initial: { count: 0 },
 *   parse: ({ f, output }) => ({ input: f, output: typeof output === 'number' ? output : undefined }),
 *   step: ({ count }, f, read) =>
 *     f === 'add' ? { count: count + 1 } : read === undefined || read === count ? { count } : null,
 *   observes: (f) => f === 'read',
 * });
 * const samples = [
 *   { input: 'add', output: undefined },
 *   { input: 'read', output: 1 },
 *   { input: 'read', output: 2 },
 * ];
 * console.log(modelLaws(counter, samples, { statesMax: 20 })); // → []
 * ```
 */
export function modelLaws<State extends object, Input, Output>(
  model: Model<State, Input, Output>,
  samples: readonly Sample<Input, Output>[],
  { statesMax = 200 }: Readonly<{ statesMax?: number }> = {},
): readonly string[] {
  const broken = new Set<string>();
  const states = new Map([[model.key(model.initial), model.initial]]);
  for (const [key, state] of states) {
    if (states.size > statesMax) break;
    for (const { input, output } of samples) {
      const at = `${model.describe(input, output)} in ${key}`;
      const before = canonicalJson([input, output]);
      const next = model.step(state, input, output);
      const again = model.step(state, input, output);
      const isUnchanged = model.key(state) === key && canonicalJson([input, output]) === before;
      if (!isUnchanged) broken.add(`${at}: step mutates its arguments`);
      if (keyOf(model, next) !== keyOf(model, again)) broken.add(`${at}: the same step has two results`);
      if (next === null) continue;
      if (model.observes?.(input) && model.key(next) !== key) broken.add(`${at}: observes, and changes the state`);
      if (model.step(state, input, undefined) === null) broken.add(`${at}: legal with a response, illegal without one`);
      const known = states.get(model.key(next));
      if (known === undefined) states.set(model.key(next), next);
      else for (const law of differences(model, samples, known, next)) broken.add(law);
    }
  }
  for (const state of states.values()) for (const law of outlineLaws(model, samples, state)) broken.add(law);
  return [...broken];
}

/** The steps on which two states with the same key behave differently. */
function differences<State extends object, Input, Output>(
  model: Model<State, Input, Output>,
  samples: readonly Sample<Input, Output>[],
  one: State,
  other: State,
): readonly string[] {
  if (one === other) return [];
  return samples.flatMap(({ input, output }) => {
    const isAlike = keyOf(model, model.step(one, input, output)) === keyOf(model, model.step(other, input, output));
    return isAlike ? [] : [`${model.describe(input, output)}: two states with the key ${model.key(one)} differ`];
  });
}

function outlineLaws<State extends object, Input, Output>(
  model: Model<State, Input, Output>,
  samples: readonly Sample<Input, Output>[],
  state: State,
): readonly string[] {
  return samples.flatMap(({ input, output }) => {
    const outline = model.outline?.(input, output);
    if (outline === undefined) return [];
    const isLegal = outline.needs === undefined || model.key(outline.needs) === model.key(state);
    const foretold = isLegal ? model.key(outline.leaves ?? state) : null;
    const stepped = keyOf(model, model.step(state, input, output));
    return foretold === stepped
      ? []
      : [`${model.describe(input, output)} in ${model.key(state)}: outline and step differ`];
  });
}

function keyOf<State extends object, Input, Output>(
  model: Model<State, Input, Output>,
  state: State | null,
): string | null {
  return state === null ? null : model.key(state);
}
