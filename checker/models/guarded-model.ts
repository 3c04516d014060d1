import { errorMessage, isObject, orElse, placeOfError } from '#foundation';
import { functionKind } from '../history/fields/function-kinds.ts';
import { isAcknowledgement } from '../history/fields/outcome-words.ts';
import { areEqual } from '../history/value-interner.ts';
import { isAsking } from '../unchecked-result.ts';
import { checkedModel } from './checked-model.ts';
import { canonicalJson } from './json.ts';
import { type AnyModel, type Attempt, ModelError } from './model.ts';
import { namedModels } from './named-models.ts';

/** The models that need no further guard. A bundled one has to stay the same object, which selects its fast deciders. */
const trusted = new WeakSet<AnyModel>(Object.values(namedModels).map(({ model }) => model));

const functionNames = ['key', 'parse', 'step', 'describe', 'partition', 'observes', 'hearsFailure', 'outline'] as const;

/**
 * A user's model whose functions throw a `ModelError` for each mistake, because a mistake could change the verdict. `path`: its file,
 * if that is known.
 * @throws ModelError if a part is missing
 */
export function guardedModel(model: AnyModel, path?: string): AnyModel {
  if (trusted.has(checkedModel(model))) return model;
  const checked: Partial<AnyModel> = {
    key: (state) => {
      const key = `${expected(model.key(state), 'a string', (given) => ['string', 'number'].includes(typeof given))}`;
      return expected(key, 'a string that differs for different states', () => !hidesState(key, state));
    },
    parse: (operation) =>
      expected(
        model.parse(operation),
        '{ input, output }',
        (parsed) => isObject(parsed) && 'input' in parsed && ('output' in parsed || !dropsResult(model, operation)),
      ),
    step: (state, input, output) => {
      const before = model.key(state);
      const next = model.step(state, input, output);
      if (model.key(state) !== before) throw new Error('it changed its state; return a changed copy instead');
      const isState =
        typeof next === 'object' &&
        !(next instanceof Error) &&
        !isFlagged(next, model.initial) &&
        !isOutcome(next, model.initial);
      expected(next, 'the next state, or null if the operation is not legal', () => isState);
      if (next !== null && next !== state && model.observes?.(input) === true && model.key(next) !== before)
        throw new Error('it returned another state, although `observes` is true for this operation');
      return next;
    },
  };
  const withPlace =
    (name: string, part: Function) =>
    (...args: readonly unknown[]): unknown => {
      try {
        return expected(part.apply(model, args), 'its result at once', () => true);
      } catch (error) {
        const given = args.map((arg) => canonicalJson(arg).slice(0, shownLengthMax)).join(', ');
        const place = path === undefined ? `the ${model.name} model` : placeOfError(path, error);
        throw new ModelError(`${place}: ${name}(${given}): ${errorMessage(error)}`, { cause: error });
      }
    };
  const functions = functionNames.flatMap((name) => {
    const part = checked[name] ?? model[name];
    return part ? [[name, withPlace(name, part)]] : [];
  });
  const guarded: AnyModel = { name: model.name, initial: model.initial, ...Object.fromEntries(functions) };
  trusted.add(guarded);
  return guarded;
}

/** `String` gives one text for all objects, and `JSON.stringify` one for all maps and sets. The search would take such states for equal. */
function hidesState(key: string, state: object): boolean {
  if (/^\[object \w+\]$/.test(key)) return true;
  const hasEntries = (part: unknown): boolean => (part instanceof Map || part instanceof Set) && part.size > 0;
  return (
    key.includes('{}') &&
    [state, ...Object.values(state)].some(hasEntries) &&
    orElse(() => key === JSON.stringify(state), false)
  );
}

/** Whether `next` is a result such as `{ ok: false }`, which has no field of a state. */
function isOutcome(next: object | null, initial: object): boolean {
  if (next === null || !outcomeFields.some((name) => name in next)) return false;
  const fields = Object.keys(initial);
  return Array.isArray(initial) || (fields.length > 0 && !fields.some((name) => name in next));
}

const outcomeFields = ['ok', 'valid', 'legal', 'error', 'inconsistent'];

/** A `parse` that returns no `output` may have put the result into its `input`. */
function dropsResult(model: AnyModel, operation: Attempt): boolean {
  const parsed = (output: unknown): string => canonicalJson(model.parse({ ...operation, output }));
  const isSame = (other: unknown): boolean => parsed(other) === parsed(operation.output);
  return hasResult(operation) && orElse(() => [null, true].every(isSame), false);
}

/** False for an operation without an answer, and for one whose answer only repeats its value. */
function hasResult({ type, f, input, output }: Attempt): boolean {
  if (type !== 'ok') return false;
  return isAsking(f, '') || !(areEqual(input, output) || (functionKind(f) === 'write' && isAcknowledgement(output)));
}

const shownLengthMax = 120;

function expected<Result>(result: Result, what: string, isRight: (result: unknown) => boolean): Result {
  if (result instanceof Promise) {
    result.catch(() => undefined); // A rejection that nobody handles would end the process.
    throw new Error(`it returned a promise, but must return ${what}`);
  }
  if (isRight(result)) return result;
  const found = result instanceof Error ? 'an error' : canonicalJson(result).slice(0, shownLengthMax);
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
