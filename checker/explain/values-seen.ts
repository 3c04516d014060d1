import type { OperationTable } from '../history/operation-table.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import type { AnyModel } from '../models/model.ts';

/** The values that an operation read from the object and the values it wrote, as JSON. */
export type ValuesOfOperation = Readonly<{ seen: ReadonlySet<string>; made: ReadonlySet<string> }>;

/** Input fields that identify a function, location or process instead of holding a value. */
const names = new Set(['f', 'key', 'register', 'process']);
/** Input fields that hold an observed value. */
const findings = new Set(['from']);

/**
 * The values that an operation read and wrote, for any model. Outputs count as read. Inputs count as written, unless
 * they belong to a read-only operation or are the expected value of a cas. Null, true and false are ignored because
 * they appear everywhere. Used only to choose what to show; no verdict depends on it.
 */
export function valuesOfRow(table: OperationTable, row: number, model: AnyModel): ValuesOfOperation {
  const { input, output } = model.parse(attemptOf(table, row));
  const seen = new Set<string>();
  const made = new Set<string>();
  collect(input, model.observes?.(input) === true || keepsValue(input) ? seen : made, seen);
  collect(output, seen, seen);
  return { seen, made };
}

/** A cas from 2 to 2 does not explain where the 2 came from. */
function keepsValue(input: unknown): boolean {
  return typeof input === 'object' && input !== null && 'from' in input && 'to' in input && input.from === input.to;
}

function collect(value: unknown, into: Set<string>, seen: Set<string>): void {
  if (typeof value === 'number' || typeof value === 'string') into.add(JSON.stringify(value));
  else if (Array.isArray(value)) for (const each of value) collect(each, into, seen);
  else if (typeof value === 'object' && value !== null) {
    const isRead = 'f' in value && value.f === 'read';
    for (const [name, field] of Object.entries(value)) {
      if (!names.has(name)) collect(field, isRead || findings.has(name) ? seen : into, seen);
    }
  }
}
