import { dateTimePs } from '../../adapters/date-time.ts';
import type { OpType } from '../op.ts';
import type { ProcessName } from '../process-numbers.ts';
import type { TableBuilder } from '../table-builder.ts';
import { isTransaction } from '../transaction-answer.ts';
import { atPlace, malformed, type Place } from './place.ts';
import { printed } from './printed.ts';

/** The relevant fields of an event, by their JSON and EDN names. */
type Fields = Readonly<
  Partial<Record<'process' | 'type' | 'f' | 'key' | 'value' | 'time' | 'timeNs' | 'node', unknown>>
>;

/**
 * Adds one event in Jepsen's format: `{process, type, f, value}` with optional `key`, `time` (or `timeNs`) in
 * nanoseconds, and `node`. Nemesis events only use up a position. A missing value is null. `f` may be missing or null
 * in a completion, and in an invocation of micro-operations, which is a `txn`.
 * @throws HistoryError with the location of the event
 */
export function addEvent(builder: TableBuilder, event: unknown, place: Place): void {
  if (!isObject(event)) throw malformed(place, 'an event with "process", "type", "f" and "value"', printed(event));
  if (event.process === 'nemesis' || event.process === ':nemesis') return builder.skip();
  const value = event.value ?? null;
  const fields = { process: processOf(event, place), key: keyOf(event, place), timeNs: timeOf(event), value };
  const type = typeOf(event, place);
  try {
    if (type === 'invoke') builder.invoke({ ...fields, f: functionOf(event, place), node: nodeOf(event) });
    else builder.complete({ ...fields, type, f: (event.f ?? null) === null ? undefined : functionOf(event, place) });
  } catch (error) {
    throw atPlace(place, error);
  }
}

function processOf({ process }: Fields, place: Place): ProcessName | null {
  if (process === undefined || process === null) return null;
  if (typeof process === 'string' || typeof process === 'bigint' || Number.isInteger(process)) {
    return process as ProcessName; // Number.isInteger does not narrow
  }
  throw malformed(place, '"process": a whole number or a name', printed(process));
}

function typeOf({ type }: Fields, place: Place): OpType {
  if (isOpType(type)) return type;
  // Enums of other languages are in capitals, and Clojure may print a keyword as ":ok".
  const plain = typeof type === 'string' ? type.trim().toLowerCase().replace(/^:/, '') : type;
  if (isOpType(plain)) return plain;
  throw malformed(place, '"type": "invoke", "ok", "fail" or "info"', printed(type));
}

function isOpType(type: unknown): type is OpType {
  return type === 'invoke' || type === 'ok' || type === 'fail' || type === 'info';
}

function functionOf({ f, value }: Fields, place: Place): string {
  if (typeof f === 'string') return f.startsWith(':') ? f.slice(1) : f;
  if ((f ?? null) === null && isTransaction(value)) return 'txn';
  throw malformed(place, '"f": the name of the operation, such as "read"', printed(f));
}

function keyOf({ key }: Fields, place: Place): string | number | null {
  if (key === undefined || key === null) return null;
  if (typeof key === 'string' || (typeof key === 'number' && Number.isSafeInteger(key))) return key;
  if (typeof key === 'bigint') return String(key);
  throw malformed(place, '"key": a string or a whole number', printed(key));
}

/** Times are for display only; checkers use the order of events. Jepsen writes -1 if it has no time. */
function timeOf({ time: told, timeNs = told }: Fields): number | null {
  if (typeof timeNs === 'bigint') return Number(timeNs);
  if (typeof timeNs === 'number') return timeNs >= 0 ? timeNs : null;
  const time = typeof timeNs === 'string' ? dateTimePs(timeNs) : null;
  return time === null ? null : Number(time / 1000n);
}

/** The node is for display only, so an unrecognized value is not an error. */
function nodeOf({ node }: Fields): string | null {
  return typeof node === 'string' ? node : null;
}

function isObject(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
