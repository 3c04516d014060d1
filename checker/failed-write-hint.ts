import { functionKind } from './history/fields/function-kinds.ts';
import type { Operation } from './history/operation.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { operationOfRow } from './history/table-rows.ts';
import { ValueInterner } from './history/value-interner.ts';
import { operationText } from './linearizability/operation-text.ts';

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

/**
 * Names a write that ended in `fail`, although its value was read and no other write explains that value. Null if there is none. Linear,
 * because appended texts are searched only in the read `culprit`.
 */
export function failedWriteHint(table: OperationTable, culprit: Operation | undefined): string | null {
  const { size, type, key, f, input, output, call, ret, values, functions } = table;
  if (!type.includes(fail)) return null;
  const kinds = functions.map(functionKind);
  // A number for each key and value. Texts would make this the slowest part of a long check.
  const interner = new ValueInterner();
  const nameOf = (row: number, value: unknown): number =>
    interner.place(value ?? null) * (table.keys.length + 1) + (key[row] ?? -1) + 1;
  const failed = new Map<number, number[]>();
  const firstCalls = new Map<number, number>(); // of the writes that may have taken effect
  for (let row = 0; row < size; row += 1) {
    const kind = kinds[f[row] ?? 0];
    const given = values[input[row] ?? -1];
    const isCas = kind === 'conditional' && Array.isArray(given);
    const written = isCas ? given[1] : given;
    if (kind === 'read' || kind === 'take' || written === null) continue;
    const name = nameOf(row, written);
    if (isCas && name === nameOf(row, given[0])) continue; // it changes nothing
    if (type[row] !== fail) firstCalls.set(name, Math.min(call[row] ?? 0, firstCalls.get(name) ?? Infinity));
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
    const seen: unknown = isCas ? given[0] : values[output[row] ?? -1];
    const isExplained = (value: unknown): boolean => (firstCalls.get(nameOf(row, value)) ?? Infinity) < (ret[row] ?? 0);
    if (isExplained(seen)) continue;
    const parts: readonly unknown[] = Array.isArray(seen)
      ? [seen, ...seen]
      : isAppended && typeof seen === 'string' && call[row] === culprit?.invokeIndex
        ? unexplainedTexts(seen, values, isExplained)
        : [seen];
    for (const part of parts) {
      const write = failed.get(nameOf(row, part))?.findLast((each) => (call[each] ?? 0) < (ret[row] ?? 0));
      if (write !== undefined && !isExplained(part))
        return hint(operationOfRow(table, write), operationOfRow(table, row));
    }
  }
  return null;
}

/** The texts among `values` that continue `seen` at a place up to which explained texts can form it. */
function unexplainedTexts(
  seen: string,
  values: readonly unknown[],
  isExplained: (text: string) => boolean,
): readonly string[] {
  const texts = values.filter(
    (value): value is string => typeof value === 'string' && value !== '' && seen.includes(value),
  );
  const explained = texts.filter(isExplained);
  const ends = new Set([0]);
  for (const end of ends) for (const text of explained) if (seen.startsWith(text, end)) ends.add(end + text.length);
  if (ends.has(seen.length)) return [];
  return texts.filter((text) => [...ends].some((end) => seen.startsWith(text, end)));
}

function hint(write: Operation, read: Operation): string {
  const subject = write.key === null ? '' : ` of key ${JSON.stringify(write.key)}`;
  return (
    `A failed write was read: ${operationText(`${write.f} ${JSON.stringify(write.input)}${subject}`, write)} ended in fail, but ` +
    `${operationText(read.f, read)} saw its value. Fail means that an operation certainly had no effect. A timeout or a lost ` +
    'connection is no definite failure: record it as info.'
  );
}
