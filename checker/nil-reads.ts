import { endings, neverReturned, type OperationTable } from './history/operation-table.ts';

/**
 * The meaning of a null read. `value`: the object was empty. `unknown`: the result is unknown, so the read is always
 * legal, as in Knossos's models.
 */
export type NilReads = 'value' | 'unknown';

const reads: ReadonlySet<string> = new Set(['read', 'get']);
const ok = endings.indexOf('ok');
const info = endings.indexOf('info');

/** A copy in which reads of null never returned: the answer of such a read is unknown, and it contradicts nothing. */
export function withoutNilAnswers(table: OperationTable): OperationTable {
  const isRead = table.functions.map((name) => reads.has(name));
  const type = table.type.slice();
  const ret = table.ret.slice();
  const output = table.output.slice();
  for (let row = 0; row < table.size; row += 1) {
    if (isRead[table.f[row] ?? 0] !== true || type[row] !== ok) continue;
    if ((table.values[output[row] ?? -1] ?? null) !== null) continue;
    type[row] = info;
    ret[row] = neverReturned;
    output[row] = -1;
  }
  return { ...table, type, ret, output };
}

/** A hint for a violation that depends on a null read. Returns null if the misfit `operation` is not such a read. */
export function nilReadHint(
  operation: Readonly<{ f: string; type: string; output: unknown }> | undefined,
): string | null {
  if (operation === undefined || !reads.has(operation.f) || operation.type !== 'ok') return null;
  if ((operation.output ?? null) !== null) return null;
  return 'A read of null counts as a read of an empty object. If null means that the response is unknown, add --nil-reads unknown (nilReads).';
}
