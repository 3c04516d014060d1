import { functionKind } from './history/fields/function-kinds.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { isAsking } from './unchecked-result.ts';

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

/**
 * What became of the operations that could contradict the built-in `model`, such as reads: one was `answered`, all stayed `unanswered`,
 * or the history has `none`. Writes alone are legal in any order. Linear.
 */
export function observation(table: OperationTable, model: string): 'answered' | 'unanswered' | 'none' {
  const { size, f, type, functions } = table;
  const observes = observer(table, model);
  const heardCas = model === 'etcd-cas' ? functions.indexOf('cas') : -1;
  let isTried = false;
  for (let row = 0; row < size; row += 1) {
    if (!observes(row)) continue;
    if (type[row] === ok || (type[row] === fail && f[row] === heardCas)) return 'answered';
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

function isRead(micro: unknown): boolean {
  return Array.isArray(micro) && (micro[0] === 'r' || micro[0] === 'read');
}
