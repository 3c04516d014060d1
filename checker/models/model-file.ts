import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { errorMessage, importDefault, isObject, orElse, placeOfError } from '#foundation';
import { defineModel, type ModelDefinition } from './define-model.ts';
import { canonicalJson } from './json.ts';
import { type AnyModel, ModelError } from './model.ts';

/** The file holds no model, so no history can be checked against it. */
export class ModelFileError extends ModelError {}

/** Whether `model` is the path of a module, and not the name of a bundled model. */
export function isModelFile(model: string | undefined): boolean {
  return model !== undefined && /[\\/.]/.test(model);
}

/** By absolute path. A thread checks many histories, and on Node 20 each import would add a hook. */
const loaded = new Map<string, AnyModel>();

/**
 * The model that a module exports by default: the result of `defineModel`, or its argument. Its functions throw only `ModelError`.
 * @throws ModelFileError
 */
export async function modelOfFile(path: string): Promise<AnyModel> {
  const model = loaded.get(resolve(path)) ?? guarded(await exportedModel(path), path);
  loaded.set(resolve(path), model);
  return model;
}

async function exportedModel(path: string): Promise<AnyModel> {
  if (!/\.[cm]?[jt]s$/.test(path) || !orElse(() => statSync(path).isFile(), false))
    throw new ModelFileError(`the model ${path} is not a JavaScript or TypeScript file that exists.`);
  const { exported } = await importDefault(path, 'model').catch((error: unknown) => {
    throw new ModelFileError(errorMessage(error));
  });
  if (!isObject(exported))
    throw new ModelFileError(`${path} exports no model. Write "export default { name, initial, parse, step }".`);
  try {
    return defineModel(exported as ModelDefinition<object, unknown, unknown>); // which checks the parts
  } catch (error) {
    throw new ModelFileError(`${path}: ${errorMessage(error)}`);
  }
}

/** Nothing has checked the types of the module. A mistake in it has to end the check, because it could change the verdict. */
function guarded(model: AnyModel, path: string): AnyModel {
  const checked: AnyModel = {
    ...model,
    key: (state) => expected(model.key(state), 'a string', (key) => typeof key === 'string'),
    parse: (operation) =>
      expected(
        model.parse(operation),
        '{ input, output }',
        (parsed) => isObject(parsed) && 'input' in parsed && 'output' in parsed,
      ),
    step: (state, input, output) => {
      const before = model.key(state);
      const next = model.step(state, input, output);
      if (model.key(state) !== before) throw new Error('it changed its state; return a changed copy instead');
      const isState = typeof next === 'object' && !(next instanceof Promise) && !isFlagged(next, model.initial);
      expected(next, 'the next state, or null if the operation is not legal', () => isState);
      if (next !== null && model.observes?.(input) === true && model.key(next) !== before)
        throw new Error('it returned another state, although `observes` is true for this operation');
      return next;
    },
  };
  const withPlace =
    (name: string, part: Function) =>
    (...args: readonly unknown[]): unknown => {
      try {
        return part.apply(model, args);
      } catch (error) {
        const given = args.map((arg) => canonicalJson(arg).slice(0, shownLengthMax)).join(', ');
        throw new ModelError(`${placeOfError(path, error)}: ${name}(${given}): ${errorMessage(error)}`);
      }
    };
  const functions = Object.entries(checked).flatMap(([name, part]) =>
    typeof part === 'function' ? [[name, withPlace(name, part)]] : [],
  );
  return { ...checked, ...Object.fromEntries(functions) };
}

const shownLengthMax = 120;

function expected<Result>(result: Result, what: string, isRight: (result: unknown) => boolean): Result {
  if (isRight(result)) return result;
  const found = result instanceof Promise ? 'a promise' : canonicalJson(result).slice(0, shownLengthMax);
  throw new Error(`it returned ${found}, but must return ${what}`);
}

/** Whether `next` is `[isLegal, state]`, as a step returns it in Porcupine. */
function isFlagged(next: object | null, initial: object): boolean {
  const hasFlag = (state: unknown): boolean =>
    Array.isArray(state) && state.length === 2 && typeof state[0] === 'boolean';
  return (
    hasFlag(next) && !hasFlag(initial) && (!Array.isArray(initial) || (Array.isArray(next) && Array.isArray(next[1])))
  );
}
