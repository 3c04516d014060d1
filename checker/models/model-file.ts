import { statSync } from 'node:fs';
import { resolve } from 'node:path';
import { errorMessage, importDefault, isObject, orElse } from '#foundation';
import { defineModel, type ModelDefinition } from './define-model.ts';
import { guardedModel } from './guarded-model.ts';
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
  const model = loaded.get(resolve(path)) ?? guardedModel(await exportedModel(path), path);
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
