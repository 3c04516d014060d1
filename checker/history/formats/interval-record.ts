import { dateTimePs } from '../../adapters/date-time.ts';
import { InexactNumber } from '../inexact-number.ts';
import type { ProcessName } from '../process-numbers.ts';
import { etcdOperation, isEtcdRequest } from './etcd-operation.ts';
import { malformed, type Place } from './place.ts';
import { type Fields, plainFields, type Told } from './plain-fields.ts';
import { printed } from './printed.ts';
import type { TimedOperation } from './timed-operations.ts';

const startNames = ['call', 'start', 'starttime', 'calltime', 'invoketime', 'begin'] as const;
const endNames = ['return', 'end', 'endtime', 'returntime', 'completetime', 'finish'] as const;
const processNames = ['clientid', 'process', 'client', 'proc', 'thread'] as const;

/** Whether a record is one operation with start and end times, like Porcupine's `Operation`. */
export function isIntervalRecord(record: unknown): boolean {
  const fields = plainFields(record);
  if (fields === null || fields['type'] === 'invoke') return false;
  return firstOf(fields, startNames) !== undefined && endNames.some((name) => name in fields);
}

/**
 * Reads Porcupine's `{ClientId, Input, Call, Output, Return}` with the inputs of etcd's robustness tests or `{Op, Key,
 * Value}`, and records such as `{process, f, value, start, end}`.
 * @throws HistoryError HISTORY_MALFORMED with the location
 */
export function intervalOperation(record: unknown, place: Place): TimedOperation {
  const fields = plainFields(record);
  const start = fields === null ? undefined : firstOf(fields, startNames);
  if (fields === null || start === undefined) {
    throw malformed(place, 'an operation with its start and its end', printed(record));
  }
  const end = firstOf(fields, endNames);
  const told = toldBy(fields, place);
  return {
    ...told,
    type: end === undefined ? 'info' : told.type,
    process: processOf(firstOf(fields, processNames), place),
    start: timeOf(start, place),
    end: end === undefined ? 0n : timeOf(end, place),
    place,
  };
}

function toldBy(fields: Fields, place: Place): Told {
  const { input, output } = fields;
  const request = plainFields(input);
  if (request === null) {
    const { value = input, result = value } = fields;
    return plainOperation({ ...fields, output: output ?? result }, { ...fields, value }, place);
  }
  if (isEtcdRequest(request)) return etcdOperation(input, output, place);
  const answer = plainFields(output);
  return plainOperation({ ...fields, ...answer, output: answer === null ? output : answer['value'] }, request, place);
}

/** Common numberings of operations: for a single register, and for a key-value store of strings. */
const registerFunctions = ['read', 'write'] as const;
const storeFunctions = ['get', 'put', 'append'] as const;
/** Operations that return a value and take no argument. */
const asking: ReadonlySet<string> = new Set(['read', 'get', 'pop', 'dequeue', 'generate']);
const renamed: Readonly<Record<string, string>> = { enq: 'enqueue', deq: 'dequeue' };

/** `{Op, Key, Value}` with the answer in `outcome`. @throws HistoryError HISTORY_MALFORMED */
export function plainOperation(outcome: Fields, request: Fields, place: Place): Told {
  const { key = null, value = null, version } = request;
  if (version !== undefined) {
    throw malformed(place, 'operations {Op, Key, Value}; conditional writes by version cannot be checked', 'a version');
  }
  const f = functionOf(request, place);
  if (key !== null && typeof key !== 'string' && !Number.isSafeInteger(key)) {
    throw malformed(place, '"key": a string or a whole number', printed(key));
  }
  return {
    f,
    key: key === null ? null : typeof key === 'string' ? key : Number(key),
    input: asking.has(f) ? null : value,
    output: asking.has(f) ? (outcome['output'] ?? null) : value,
    type: outcomeOf(outcome, f),
  };
}

function functionOf(request: Fields, place: Place): string {
  const name = request['f'] ?? request['op'] ?? request['operation'] ?? request['method'] ?? request['type'];
  if (typeof name === 'string' && name !== '') return renamed[name.toLowerCase()] ?? name.toLowerCase();
  const isText = (request['key'] ?? null) !== null && typeof (request['value'] ?? '') === 'string';
  const functions = isText ? storeFunctions : registerFunctions;
  const f = typeof name === 'number' ? functions[name] : undefined;
  if (f !== undefined) return f;
  throw malformed(place, `an operation by name, or by number: ${functions.join(', ')} from 0`, printed(name));
}

/** When in doubt, returns `info`: a wrong `info` costs time, but a wrong `fail` blames a correct system. */
function outcomeOf(outcome: Fields, f: string): TimedOperation['type'] {
  for (const told of [outcome['type'], outcome['status']]) {
    if (told === 'ok' || told === 'fail' || told === 'info') return told;
  }
  const isLost = outcome['unknown'] === true || ![undefined, null, '', false].some((none) => none === outcome['error']);
  if (!isLost) return 'ok';
  return asking.has(f) && (f === 'read' || f === 'get') ? 'fail' : 'info';
}

export function processOf(process: unknown, place: Place): ProcessName | null {
  if (process === undefined) return null;
  if (typeof process === 'string' || typeof process === 'bigint') return process;
  if (typeof process === 'number' && Number.isInteger(process)) return process;
  throw malformed(place, 'a client: a whole number or a name', printed(process));
}

function firstOf(fields: Fields, names: readonly string[]): unknown {
  const name = names.find((name) => (fields[name] ?? null) !== null);
  return name === undefined ? undefined : fields[name];
}

/** The same number of decimals as `dateTimePs` uses. */
const decimals = 12;

/** Decimal numbers of any length, and dates with a time, without rounding. */
function timeOf(time: unknown, place: Place): bigint {
  const text = time instanceof InexactNumber ? time.text : String(time);
  const [, sign = '', whole, fraction = ''] = /^([+-]?)(\d+)(?:\.(\d*))?$/.exec(text) ?? [];
  if (whole !== undefined) {
    const digits = BigInt(whole + fraction.padEnd(decimals, '0').slice(0, decimals));
    return sign === '-' ? -digits : digits;
  }
  const date = dateTimePs(text);
  if (date === null) throw malformed(place, 'a time: a number, or a date with a time', printed(time));
  return date;
}
