import { canonicalJson } from './json.ts';
import { type Model, ModelError } from './model.ts';

/** The functions that every model needs. */
const needed = ['parse', 'step', 'key', 'describe'] as const;
const optional = ['partition', 'observes', 'hearsFailure', 'outline'] as const;

/**
 * Returns `model`, which may come from code without type checks.
 * @throws ModelError if it is not a model, or a part of it is missing
 */
export function checkedModel<State extends object, Input, Output>(
  model: Model<State, Input, Output>,
): Model<State, Input, Output> {
  if (!isObject(model)) throw new ModelError(`a model, or the name of one, is needed; found ${canonicalJson(model)}`);
  if (typeof model.name !== 'string') throw new ModelError('a model needs a `name`');
  if (!isObject(model.initial)) {
    throw new ModelError(
      `the ${model.name} model needs an object as \`initial\` state; found ${canonicalJson(model.initial)}`,
    );
  }
  for (const part of needed) {
    if (typeof model[part] !== 'function') throw new ModelError(`the ${model.name} model needs a function \`${part}\``);
  }
  for (const part of optional) {
    if (model[part] && typeof model[part] !== 'function')
      throw new ModelError(`\`${part}\` of the ${model.name} model must be a function`);
  }
  return model;
}

function isObject(value: unknown): boolean {
  return typeof value === 'object' && value !== null;
}
