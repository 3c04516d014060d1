import { functionKind } from './history/fields/function-kinds.ts';
import type { Operation } from './history/operation.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { operationOfRow } from './history/table-rows.ts';
import { operationText } from './linearizability/operation-text.ts';

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

/**
 * Names a write that ended in `fail`, although its value was read: by `culprit`, or without any other write of that value. Null if
 * there is none. Linear.
 */
export function failedWriteHint(table: OperationTable, culprit: Operation | undefined): string | null {
  const { size, type, key, f, input, output, call, ret, values, functions } = table;
  if (!type.includes(fail)) return null;
  const kinds = functions.map(functionKind);
  const nameOf = (row: number, value: unknown): string => `${key[row]} ${JSON.stringify(value)}`;
  const failed = new Map<string, number[]>();
  const possible = new Set<string>();
  for (let row = 0; row < size; row += 1) {
    const kind = kinds[f[row] ?? 0];
    const given = values[input[row] ?? -1];
    const written = kind === 'conditional' && Array.isArray(given) ? given[1] : given;
    if (kind === 'read' || kind === 'take' || written === null) continue;
    const name = nameOf(row, written);
    if (type[row] !== fail) possible.add(name);
    else if (failed.has(name)) failed.get(name)?.push(row);
    else failed.set(name, [row]);
  }
  const isAppended = functions.includes('append');
  for (let row = 0; row < size; row += 1) {
    if (type[row] !== ok) continue;
    const kind = kinds[f[row] ?? 0];
    const given = values[input[row] ?? -1];
    const isCas = kind === 'conditional' && Array.isArray(given);
    if (kind !== 'read' && kind !== 'take' && !isCas) continue;
    const isCulprit = call[row] === culprit?.invokeIndex;
    const seen: unknown = isCas ? given[0] : values[output[row] ?? -1];
    const parts: readonly unknown[] = Array.isArray(seen)
      ? [seen, ...seen]
      : isAppended && isCulprit
        ? appended(table, seen)
        : [seen];
    for (const name of parts.map((part) => nameOf(row, part))) {
      if (possible.has(name) && (!isCulprit || parts.length > 1)) continue;
      const write = failed.get(name)?.findLast((each) => (call[each] ?? 0) < (ret[row] ?? 0));
      if (write !== undefined) return hint(operationOfRow(table, write), operationOfRow(table, row));
    }
  }
  return null;
}

/** The written texts that occur in `seen`. */
function appended({ values }: OperationTable, seen: unknown): readonly unknown[] {
  return typeof seen === 'string'
    ? values.filter((value) => typeof value === 'string' && value !== '' && seen.includes(value))
    : [seen];
}

function hint(write: Operation, read: Operation): string {
  const subject = write.key === null ? '' : ` of key ${JSON.stringify(write.key)}`;
  return (
    `A failed write was read: ${operationText(`${write.f} ${JSON.stringify(write.input)}${subject}`, write)} ended in fail, but ` +
    `${operationText(read.f, read)} saw its value. Fail means that an operation certainly had no effect. A timeout or a lost ` +
    'connection is no definite failure: record it as info.'
  );
}
