import { functionKind, usualFunction } from './fields/function-kinds.ts';
import { HistoryError } from './history-error.ts';
import { isIdle, missingKeysDoubt } from './missing-keys.ts';
import { neverReturned, type OperationTable } from './operation-table.ts';
import { ValueInterner } from './value-interner.ts';

type Pair = readonly [key: string | number, value: unknown];

/**
 * Whether the values are `[key value]` pairs of independent objects. No operation has a key. A pair begins with a string or a number, and that of
 * a cas is `[key [from to]]` or `[key from to]`. Either all requests and responses are pairs, apart from operations that had no effect and saw
 * nothing, or some operation names a key as only those of independent objects do, such as a read of `[key nil]`.
 */
export function canSplitByKey(given: OperationTable): boolean {
  if (given.key.some((key) => key >= 0)) return false;
  const table = withPairedCas(given);
  const { values, f, input, output } = table;
  const isPairAt = values.map(isPair);
  const functions = table.functions.map(usualFunction);
  const kinds = functions.map(functionKind);
  const isRegister = kinds.every((kind, name) => kind === 'read' || kind === 'write' || functions[name] === 'cas');
  let [paired, bare, changes] = [0, 0, 0];
  let [isAnsweredInPairs, isAskedByKey, isAnsweredByKey, hasKeyedResult] = [true, false, false, false];
  for (let row = 0; row < table.size; row += 1) {
    const name = f[row] ?? 0;
    const asked = values[input[row] ?? -1];
    const isCas = functions[name] === 'cas';
    if (isCas ? !isCasOfPair(asked) : isPairAt[input[row] ?? -1] !== true) {
      // The `[from to]` of a cas shows a single register, even if the cas failed.
      if (!isIdle(table, row) || asked !== null) bare += 1;
      continue;
    }
    const isRead = kinds[name] === 'read';
    const answer = output[row] ?? -1;
    paired += 1;
    changes += Number(!isRead);
    isAnsweredInPairs &&= answer < 0 || isPairAt[answer] === true || isAcknowledgement(table, row);
    hasKeyedResult ||= isCas || isRead || (kinds[name] !== 'write' && isKeyAlone(asked));
    if (!isKeyAlone(asked) || kinds[name] === 'write') continue;
    isAskedByKey ||= isRegister && isRead;
    isAnsweredByKey ||= answer !== input[row] && isPairAt[answer] === true && keyOf(values[answer]) === keyOf(asked);
  }
  if (bare === 0) return paired > 0 && (isAnsweredInPairs || isAskedByKey || isAnsweredByKey);
  // Some recorders copy the result of a read into its request, so a pair there may be a list of two elements.
  const isMostlyKeyed = isAnsweredInPairs && hasKeyedResult && changes > bare;
  return isAnsweredByKey || (isAskedByKey && changes > 0) || isMostlyKeyed;
}

/**
 * Splits each pair in the table: its first element becomes the operation's key, and its second the value. An operation whose request is no pair
 * gets the key of its response, or none. Then the table has a doubt if that operation matters.
 * @throws HistoryError HISTORY_MALFORMED, naming the event, if no value is a pair or a response has a different key
 */
export function splitByKey(given: OperationTable, file: string): OperationTable {
  const table = withPairedCas(given);
  const keys = new Map<string | number, number>();
  const values = new ValueInterner();
  const parts = table.values.map((value) => (isPair(value) ? { key: -1, value: values.place(value[1]) } : null));
  const keyAt = (place: number): number => {
    const part = parts[place];
    if (!part) return -1;
    if (part.key >= 0) return part.key;
    const name = keyOf(table.values[place]);
    if (!keys.has(name)) keys.set(name, keys.size);
    part.key = keys.get(name) ?? -1;
    return part.key;
  };
  const isCas = table.functions.map((name) => usualFunction(name) === 'cas');
  const partAt = (place: number, row: number): (typeof parts)[number] | undefined =>
    isCas[table.f[row] ?? 0] === true && !isCasOfPair(table.values[place]) ? null : parts[place];
  const key = new Int32Array(table.size);
  const input = new Int32Array(table.size);
  const output = new Int32Array(table.size).fill(-1);
  for (let row = 0; row < table.size; row += 1) {
    const askedAt = table.input[row] ?? -1;
    const answeredAt = table.output[row] ?? -1;
    const asked = partAt(askedAt, row);
    if (asked) {
      key[row] = keyAt(askedAt);
      input[row] = asked.value;
      if (answeredAt < 0) continue;
      if (keyAt(answeredAt) === asked.key) output[row] = parts[answeredAt]?.value ?? -1;
      else if (isAcknowledgement(table, row)) output[row] = asked.value;
      else throw withoutKey(file, table, row);
      continue;
    }
    const answered = partAt(answeredAt, row);
    const request = table.values[askedAt] ?? null;
    const kind = functionKind(table.functions[table.f[row] ?? 0] ?? '');
    const isAsking = kind === 'read' || kind === 'take';
    key[row] = answered ? keyAt(answeredAt) : -1;
    input[row] = answered && !isAsking ? answered.value : values.place(isAsking ? null : request);
    if (answeredAt >= 0) output[row] = answered?.value ?? values.place(table.values[answeredAt]);
  }
  if (table.size > 0 && keys.size === 0) throw notPair(file, table.call[0], table.values[table.input[0] ?? -1]);
  const split = { ...table, key, input, output, keys: [...keys.keys()], values: values.values };
  const doubt = missingKeysDoubt(split);
  return doubt === null ? split : { ...split, doubts: [{ ...doubt, question: `${file}: ${doubt.question}.` }] };
}

/** The table in which each cas of `[key from to]` is one of `[key [from to]]`. */
function withPairedCas(table: OperationTable): OperationTable {
  const cas = table.functions.map(usualFunction).indexOf('cas');
  const isTriple = (value: unknown): value is readonly unknown[] => Array.isArray(value) && value.length === 3;
  if (cas < 0 || !table.values.some(isTriple)) return table;
  const values = [...table.values];
  const places = values.map((value, place) => (isTriple(value) ? values.push([value[0], value.slice(1)]) - 1 : place));
  const paired = (place: number, row: number): number => (table.f[row] === cas ? (places[place] ?? place) : place);
  return { ...table, values, input: table.input.map(paired), output: table.output.map(paired) };
}

function isPair(value: unknown): value is Pair {
  return Array.isArray(value) && value.length === 2 && (typeof value[0] === 'string' || typeof value[0] === 'number');
}

function keyOf(value: unknown): string | number {
  return isPair(value) ? value[0] : '';
}

/** `["x", null]`, the input of a read. */
function isKeyAlone(value: unknown): boolean {
  return isPair(value) && value[1] === null;
}

const writes: ReadonlySet<string> = new Set([
  'write',
  'cas',
  'add',
  'enqueue',
  'push',
  'put',
  'set',
  'append',
  'delete',
  'offer',
]);

/** Whether this is a write whose response is null or just a success flag. */
function isAcknowledgement({ functions, f, output, values }: OperationTable, row: number): boolean {
  const answer = values[output[row] ?? -1];
  return (answer === null || typeof answer === 'boolean') && writes.has((functions[f[row] ?? -1] ?? '').toLowerCase());
}

function isCasOfPair(value: unknown): boolean {
  return isPair(value) && Array.isArray(value[1]) && value[1].length === 2;
}

function withoutKey(
  file: string,
  { functions, f, input, output, ret, values }: OperationTable,
  row: number,
): HistoryError {
  const asked = JSON.stringify(values[input[row] ?? -1]);
  const answered = JSON.stringify(values[output[row] ?? -1]);
  return new HistoryError(
    'HISTORY_MALFORMED',
    `${file}: event ${ret[row]}, counted from 0: expected a pair of a key and a value as response to ${functions[f[row] ?? -1]} ${asked}, with the same key, found ${answered}. Clients of jepsen.independent must return a tuple`,
  );
}

function notPair(file: string, event: number = neverReturned, found: unknown): HistoryError {
  return new HistoryError(
    'HISTORY_MALFORMED',
    `${file}: event ${event}, counted from 0: expected a pair of a key and a value, found ${JSON.stringify(found)}`,
  );
}
