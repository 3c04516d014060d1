import type { Op } from '#checker';
import { errorMessage, isObject, orElse, UsageError } from '#foundation';
import type { HistoryJudge, WorkloadDefinition } from '#interfaces';

/** A mistake in the code that judges a history. The run itself is complete, and can be judged again. */
export class CheckMistake extends UsageError {}

/** A user's workload whose functions throw a `UsageError` of one line for each mistake. Nothing has checked the types of its module. */
export function guardedWorkload(name: string, definition: WorkloadDefinition): WorkloadDefinition {
  const { next, check, plant, final = [] } = definition;
  const partOf = (part: string): string => `"${part}" of the workload ${name}`;
  if (!Array.isArray(final) || !final.every(isOperation))
    throw new UsageError(`${partOf('final')} is ${shown(final)}, but must be a list such as [{ f: 'read' }].`);
  if (typeof check !== 'string' && typeof check !== 'function')
    throw new UsageError(`${partOf('check')} is ${shown(check)}, but must be a function or the name of a model.`);
  const nextRule = { part: partOf('next'), what: "an operation such as { f: 'add', value: 1 }", Mistake: UsageError };
  const plantRule = { part: partOf('plant'), what: 'a changed copy of the history, or null', Mistake: CheckMistake };
  return {
    ...definition,
    next: (number, random) => called(() => next(number, random), isOperation, nextRule),
    check: typeof check === 'string' ? check : (history) => problemsIn(history, check, partOf('check')),
    // The rest of the judgement needs the true history, also if `plant` changes its argument.
    ...(plant !== undefined && {
      plant: (history, random) => called(() => plant(structuredClone(history), random), isHistoryOrNull, plantRule),
    }),
  };
}

/** `what`: the result that the function `part` must return. */
type Rule = Readonly<{ part: string; what: string; Mistake: typeof UsageError }>;

function called<Result>(call: () => Result, isRight: (result: unknown) => boolean, rule: Rule): Result {
  let result: Result;
  try {
    result = call();
  } catch (error) {
    throw thrown(error, rule);
  }
  if (isRight(result)) return result;
  if (result instanceof Promise) result.catch(() => undefined); // A rejection that nobody handles would end the process.
  throw returned(result, rule);
}

/** A failed assertion is a mistake too: it may be about the check itself, and not about the system. */
async function problemsIn(history: readonly Op[], check: HistoryJudge, part: string): Promise<readonly string[]> {
  const rule = {
    part,
    what: 'a list with one message for each problem, which is empty if the history is valid',
    Mistake: CheckMistake,
  };
  let problems: unknown;
  try {
    problems = await check(structuredClone(history));
  } catch (error) {
    throw thrown(error, rule);
  }
  if (!Array.isArray(problems) || !problems.every(isProblem)) throw returned(problems, rule);
  return problems.map((each: unknown) =>
    typeof each === 'string' ? each : each instanceof Error ? each.message : shown(each),
  );
}

/** A number or an operation can stand for its problem. An empty item most likely stands for an operation without one. */
function isProblem(item: unknown): boolean {
  if (typeof item === 'string' || Array.isArray(item)) return item.length > 0;
  return typeof item === 'number' || (isObject(item) && !(item instanceof Promise));
}

function isOperation(value: unknown): boolean {
  return isObject(value) && typeof value['f'] === 'string';
}

function isHistoryOrNull(value: unknown): boolean {
  return value === null || (Array.isArray(value) && value.every(isObject));
}

function returned(result: unknown, { part, what, Mistake }: Rule): UsageError {
  return new Mistake(`${part} returned ${shown(result)}, but must return ${what}.`);
}

function thrown(error: unknown, { part, what, Mistake }: Rule): UsageError {
  const stack = error instanceof Error ? (error.stack ?? '') : '';
  const [, file, line] = /^ +at (?!.*node_modules).*\/([^/]+\.[cm]?[jt]s)(?:\?.*)?:(\d+):\d+\)?$/m.exec(stack) ?? [];
  const message = errorMessage(error).trim().replaceAll(/\s+/g, ' ').slice(0, shownLengthMax);
  return new Mistake(
    `${part} threw "${message}"${file === undefined ? '' : ` at ${file}:${line}`}, but must return ${what}.`,
  );
}

const shownLengthMax = 200;

function shown(value: unknown): string {
  if (value instanceof Promise) return 'a promise';
  if (typeof value === 'function') return 'a function';
  return (orElse(() => JSON.stringify(value), undefined) ?? String(value)).slice(0, shownLengthMax);
}
