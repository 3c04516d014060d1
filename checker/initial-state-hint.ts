import { itemsOf, shellQuoted } from '#foundation';
import { endings, type OperationTable } from './history/operation-table.ts';
import { attemptOf } from './linearizability/attempt-of.ts';
import type { PartViolation } from './linearizability/linearizability-result.ts';
import { partitions } from './linearizability/partitions.ts';
import { canonicalJson } from './models/json.ts';
import { multiRegisterModel, type RegisterAccess } from './models/multi-register.ts';

const ok = endings.indexOf('ok');
const fail = endings.indexOf('fail');

/**
 * A hint for an invalid history of several registers. If a value was read and never written, it may be the initial one, which
 * `--initial` sets. Null: every value was written. Linear.
 */
export function initialStateHint(table: OperationTable): string | null {
  const written = new Set<string>();
  const read = new Map<string, RegisterAccess>();
  const model = multiRegisterModel();
  for (let row = 0; row < table.size; row += 1) {
    if (table.type[row] === fail) continue;
    for (const access of model.parse(attemptOf(table, row)).input) {
      const name = JSON.stringify([access.register, access.value]);
      if (access.f === 'write') written.add(name);
      else if (table.type[row] === ok && access.value !== null) read.set(name, access);
    }
  }
  const unwritten = [...read].find(([name]) => !written.has(name));
  if (unwritten === undefined) return null;
  const [, { register, value }] = unwritten;
  const state = JSON.stringify({ [register]: value });
  return `${JSON.stringify(value)} was read from ${register}, but never written. If it is the initial value, add --initial '${state}'.`;
}

/** The same hint for independent registers: one with a violation held a value before its first write. Linear. */
export function initialValueHint(table: OperationTable, violations: readonly PartViolation[]): string | null {
  const keys = new Set(violations.map(({ key }) => key));
  for (const { key, rows } of partitions(table)) {
    const value = keys.has(key) ? valueBeforeWrites(table, rows) : null;
    if (value !== null)
      return `Registers start as null, but ${value} was seen before it was written. If it is the initial value, add --initial ${shellQuoted(value)}.`;
  }
  return null;
}

/** As JSON. Only operations that began before the end of the first write can have seen the initial value. */
function valueBeforeWrites(table: OperationTable, rows: Int32Array): string | null {
  const writtenAt = new Map<string, number>();
  const seenAt = new Map<string, number>();
  let overwrittenAt = Infinity;
  let lastSeenAt = 0;
  for (const row of rows) {
    if ((table.call[row] ?? 0) > Math.max(overwrittenAt, lastSeenAt)) break;
    const { f, type, input, output, invokeIndex } = attemptOf(table, row);
    if (type === 'fail') continue;
    const [seen = '', written = ''] = (f === 'cas' ? itemsOf(input) : [output, input]).map((value) =>
      canonicalJson(value ?? null),
    );
    const end = type === 'ok' ? (table.ret[row] ?? 0) : Infinity;
    if (f !== 'write' && type === 'ok' && invokeIndex < overwrittenAt) {
      seenAt.set(seen, Math.min(end, seenAt.get(seen) ?? end));
      lastSeenAt = Math.max(lastSeenAt, end);
    }
    if (f === 'read' || (f === 'cas' && seen === written)) continue;
    if (!writtenAt.has(written)) writtenAt.set(written, invokeIndex);
    overwrittenAt = Math.min(overwrittenAt, end);
  }
  const [value = 'null', ...others] = [...seenAt].flatMap(([seen, end]) =>
    end < (writtenAt.get(seen) ?? Infinity) ? seen : [],
  );
  return value === 'null' || others.length > 0 ? null : value;
}
