import { functionKind } from './history/fields/function-kinds.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { isAsking } from './unchecked-result.ts';

const ok = endings.indexOf('ok');

/** Whether an operation has succeeded that could have contradicted the built-in `model`. Writes alone are legal in any order. Linear. */
export function hasObservation({ f, type, output, values, functions }: OperationTable, model: string): boolean {
  if (/^(?:list-append|rw-register|multi-register)$/.test(model)) {
    const isRead = (micro: unknown): boolean => Array.isArray(micro) && (micro[0] === 'r' || micro[0] === 'read');
    return output.some((place, row) => {
      const value = values[place];
      return type[row] === ok && (Array.isArray(value) ? value.some(isRead) : functions[f[row] ?? 0] === 'read');
    });
  }
  // Jepsen and its tools accept the history of a counter that nobody tries to read.
  if (model === 'counter' && !functions.includes('read')) return true;
  const observes = functions.map(
    (name) => isAsking(name, model) || functionKind(name) === 'conditional' || model === 'fenced-lock',
  );
  return f.some(
    (name, row) =>
      (type[row] === ok &&
        (observes[name] === true || (model === 'set' && typeof values[output[row] ?? -1] === 'boolean'))) ||
      (model === 'etcd-cas' && functions[name] === 'cas' && endings[type[row] ?? 0] === 'fail'),
  );
}
