import type { TimedOperation } from './timed-operations.ts';

/** The fields of a record, with lowercase names. */
export type Fields = Readonly<Record<string, unknown>>;

/** An operation without its process and times. */
export type OperationFields = Pick<TimedOperation, 'f' | 'key' | 'input' | 'output' | 'type'>;

/** Lowercases field names and strips hyphens and underscores, because conventions differ: `ClientId`, `client_id`. */
export function plainFields(record: unknown): Fields | null {
  if (typeof record !== 'object' || record === null || Array.isArray(record)) return null;
  return Object.fromEntries(
    Object.entries(record).map(([name, value]) => [name.toLowerCase().replaceAll(/[_-]/g, ''), value]),
  );
}
