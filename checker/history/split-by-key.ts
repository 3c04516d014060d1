import { usualFunction } from './fields/function-kinds.ts';
import { HistoryError } from './history-error.ts';
import { neverReturned, type OperationTable } from './operation-table.ts';
import { ValueInterner } from './value-interner.ts';

type Pair = readonly [key: string | number, value: unknown];

/**
 * Whether the values are `[key value]` pairs of independent objects: no operation has a key, every input is a pair that
 * begins with a string or a number, and every cas is `[key [from to]]` or `[key from to]`. In addition, either every response is a
 * pair too, or these are register operations that read `[key nil]`, which only independent registers do.
 */
export function canSplitByKey(given: OperationTable): boolean {
  const table = withPairedCas(given);
  const isPairAt = table.values.map(isPair);
  const functions = table.functions.map(usualFunction);
  const cas = functions.indexOf('cas');
  const read = functions.indexOf('read');
  const isRegister = functions.every((name) => registerFunctions.has(name));
  let isAnsweredInPairs = true;
  let isAskedByKey = false;
  for (let row = 0; row < table.size; row += 1) {
    const input = table.input[row] ?? -1;
    if ((table.key[row] ?? -1) >= 0 || isPairAt[input] !== true) return false;
    if (table.f[row] === cas && !isCasOfPair(table.values[input])) return false;
    const output = table.output[row] ?? -1;
    isAnsweredInPairs &&= output < 0 || isPairAt[output] === true || isAcknowledgement(table, row);
    isAskedByKey ||= isRegister && table.f[row] === read && isKeyAlone(table.values[input]);
  }
  return table.size > 0 && (isAnsweredInPairs || isAskedByKey);
}

/**
 * Splits each pair in the table: its first element becomes the operation's key, and its second the value.
 * @throws HistoryError HISTORY_MALFORMED, naming the event, if a value is not a pair or a response has a different key
 */
export function splitByKey(given: OperationTable, file: string): OperationTable {
  const table = withPairedCas(given);
  const keys = new Map<string | number, number>();
  const values = new ValueInterner();
  const parts = table.values.map((value) => {
    if (!isPair(value)) return null;
    const [key, inner] = value;
    if (!keys.has(key)) keys.set(key, keys.size);
    return { key: keys.get(key) ?? -1, value: values.place(inner) };
  });
  const key = new Int32Array(table.size);
  const input = new Int32Array(table.size);
  const output = new Int32Array(table.size).fill(-1);
  for (let row = 0; row < table.size; row += 1) {
    const asked = parts[table.input[row] ?? -1];
    if (!asked) throw notPair(file, table.call[row], table.values[table.input[row] ?? -1]);
    key[row] = asked.key;
    input[row] = asked.value;
    const answerPlace = table.output[row] ?? -1;
    if (answerPlace < 0) continue;
    const answered = parts[answerPlace];
    if (answered?.key === asked.key) output[row] = answered.value;
    else if (isAcknowledgement(table, row)) output[row] = asked.value;
    else throw withoutKey(file, table, row);
  }
  return { ...table, key, input, output, keys: [...keys.keys()], values: values.values };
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

/** `["x", null]`, the input of a read. */
function isKeyAlone(value: unknown): boolean {
  return isPair(value) && value[1] === null;
}

const registerFunctions: ReadonlySet<string> = new Set(['read', 'write', 'cas']);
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
    `${file}: event ${ret[row]}, counted from 0: expected a pair of a key and a value as answer to ${functions[f[row] ?? -1]} ${asked}, with the same key, found ${answered}. Clients of jepsen.independent must return a tuple`,
  );
}

function notPair(file: string, event: number = neverReturned, found: unknown): HistoryError {
  return new HistoryError(
    'HISTORY_MALFORMED',
    `${file}: event ${event}, counted from 0: expected a pair of a key and a value, found ${JSON.stringify(found)}`,
  );
}
