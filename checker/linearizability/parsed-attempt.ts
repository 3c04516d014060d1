import { outsideJson } from '../models/json.ts';
import { type AnyModel, type Attempt, ModelError } from '../models/model.ts';

/**
 * Parses `attempt` with `model`. The result must be JSON, because operations with equal JSON count as one action.
 * @throws ModelError if the result is not JSON, or the model does not support the operation
 */
export function parsedAttempt(model: AnyModel, attempt: Attempt): ReturnType<AnyModel['parse']> {
  const words: unknown = model.parse(attempt); // the model may come from untyped code
  if (typeof words !== 'object' || words === null || !('input' in words)) {
    throw complaint(model, attempt, `must return { input, output }, but returned ${JSON.stringify(words)}`);
  }
  const { input } = words;
  const output = 'output' in words ? words.output : undefined;
  const found = outsideJson(input) ?? outsideJson(output);
  if (found !== null) throw complaint(model, attempt, `returned ${found}, which JSON cannot represent`);
  return { input, output };
}

function complaint(model: AnyModel, { invokeIndex }: Attempt, what: string): ModelError {
  return new ModelError(`op ${invokeIndex}: \`parse\` of the ${model.name} model ${what}`);
}
