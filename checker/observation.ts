import { orElse } from '#foundation';
import { functionKind } from './history/fields/function-kinds.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { attemptOf } from './linearizability/attempt-of.ts';
import type { AnyModel } from './models/model.ts';
import { isAsking } from './unchecked-result.ts';

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

/**
 * What became of the operations that could contradict `model`, such as reads: one was `answered`, all stayed `unanswered`,
 * or the history has `none`. Writes alone are legal in any order. Linear.
 */
export function observation(table: OperationTable, model: AnyModel | string): 'answered' | 'unanswered' | 'none' {
  const { size, f, type, functions } = table;
  const observes = typeof model === 'string' ? observer(table, model) : ownObserver(table, model);
  const heardCas = model === 'etcd-cas' ? functions.indexOf('cas') : -1;
  const isHeard = (row: number): boolean =>
    typeof model === 'string' ? f[row] === heardCas : Boolean(model.hearsFailure?.(attemptOf(table, row)));
  let isTried = false;
  for (let row = 0; row < size; row += 1) {
    if (!observes(row)) continue;
    if (type[row] === ok || (type[row] === fail && isHeard(row))) return 'answered';
    isTried = true;
  }
  return isTried ? 'unanswered' : 'none';
}

function observer({ f, input, output, values, functions }: OperationTable, model: string): (row: number) => boolean {
  const byName = functions.map(
    (name) =>
      isAsking(name, model) || functionKind(name) === 'conditional' || name === 'contains' || model === 'fenced-lock',
  );
  const isTransactional = /^(?:list-append|rw-register|multi-register)$/.test(model);
  return (row) => {
    if (byName[f[row] ?? 0] === true) return true;
    const value = values[output[row] ?? -1] ?? values[input[row] ?? -1];
    if (model === 'set') return output[row] !== -1 && typeof value === 'boolean';
    return isTransactional && Array.isArray(value) && value.some(isRead);
  };
}

/** The functions of a user's model may have any names, so the model is asked too. It need not accept an operation that failed. */
function ownObserver(table: OperationTable, model: AnyModel): (row: number) => boolean {
  const byName = observer(table, '');
  const byModel = (row: number): boolean => {
    const attempt = attemptOf(table, row);
    const { input, output } = model.parse(attempt);
    if (model.observes?.(input) === true) return true;
    const next = model.step(model.initial, input, output);
    if (next === null) return true;
    const kind = functionKind(attempt.f);
    const isReadOnly = model.observes === undefined && model.key(next) === model.key(model.initial);
    if (kind === 'other' && isReadOnly) return true;
    // The result counts if the model would refuse another one.
    return (
      output !== undefined &&
      model.step(model.initial, input, typeof output === 'boolean' ? !output : [output, output]) === null
    );
  };
  return (row) => byName(row) || orElse(() => byModel(row), table.type[row] === ok);
}

function isRead(micro: unknown): boolean {
  return Array.isArray(micro) && (micro[0] === 'r' || micro[0] === 'read');
}
