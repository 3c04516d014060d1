import { functionKind } from './history/fields/function-kinds.ts';
import { isAcknowledgement } from './history/fields/outcome-words.ts';
import { printed } from './history/formats/printed.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { operationOfRow } from './history/table-rows.ts';
import { operationText } from './linearizability/operation-text.ts';

const ok = endings.indexOf('ok');

/** Models that read every result, or refuse it themselves. */
const readingAll = /^(?:list-append|rw-register|multi-register|long-fork|sessions|watch|echo|log)$/;
const containers = /^(?:fifo-queue|stack|priority-queue)$/;

/**
 * In words, the first operation with a result that the built-in `model` does not look at, such as the old value that a `delete` returns; null: there
 * is none. An acknowledgement and the repeated request are no results. Linear.
 */
export function uncheckedResult(table: OperationTable, model: string): string | null {
  if (readingAll.test(model)) return null;
  const { size, f, type, input, output, values, functions } = table;
  const isChecked = functions.map((name) => isAsking(name, model));
  const acquire = model === 'fenced-lock' ? functions.indexOf('acquire') : -1;
  for (let row = 0; row < size; row += 1) {
    const name = f[row] ?? 0;
    if (isChecked[name] === true || output[row] === input[row] || type[row] !== ok) continue;
    const result = values[output[row] ?? -1];
    if (name === acquire && Number.isSafeInteger(result)) continue;
    // False may say that a key was not there. Other operations that answer false were read as failed, or are those of a set.
    const isInformative = result === false && model !== 'set' && /^(?:del|remove)/i.test(functions[name] ?? '');
    if (!isInformative && isAcknowledgement(result)) continue;
    const operation = operationOfRow(table, row);
    return `${operationText(operation.f, operation)}, ${printed(result)}`;
  }
  return null;
}

/** Whether `f` returns the state of an object, or a part of it. */
export function isAsking(f: string, model: string): boolean {
  const kind = functionKind(f);
  return kind === 'read' || kind === 'take' || (f === 'remove' && containers.test(model));
}
