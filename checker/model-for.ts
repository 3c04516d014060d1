import { isObject, itemsOf } from '#foundation';
import { endings, type OperationTable } from './history/operation-table.ts';
import { ModelError, ownModelAdvice } from './models/model.ts';
import { registerFunctions, storeFunctions, withUsualFunctions } from './usual-functions.ts';

/** The functions of each model. The first model that has all functions of a history wins. */
const vocabularies: readonly (readonly [model: string, functions: readonly string[]])[] = [
  ['register', ['read', 'write', 'cas']],
  ['mutex', ['acquire', 'release']],
  ['stack', ['push', 'pop']],
  ['fifo-queue', ['enqueue', 'dequeue']],
  ['fifo-queue', ['enqueue', 'dequeue', 'offer', 'poll', 'put', 'take']],
  ['fifo-queue', ['add', 'offer', 'poll']],
  ['total-queue', ['enqueue', 'dequeue', 'drain']],
  ['bank', ['transfer', 'read']],
  ['unique-ids', ['generate']],
  ['broadcast', ['broadcast', 'read']],
  ['watch', ['publish', 'watch']],
  ['echo', ['echo']],
];

/** The micro-operations of each model of transactions. */
const microVocabularies: readonly (readonly [model: string, functions: readonly string[]])[] = [
  ['rw-register', ['r', 'w']],
  ['list-append', ['r', 'append']],
  ['multi-register', ['read', 'write']],
];

/** Functions and micro-operations that only logs have. */
const logFunctions: ReadonlySet<string> = new Set(['send', 'poll', 'subscribe', 'assign']);

/** The options of a check that only some models have. */
type ModelClues = Readonly<{ initial?: unknown; consistency?: string | undefined }>;

const ok = endings.indexOf('ok');

/**
 * Infers the model from the functions of a history, and from its values if several models share those functions: `push`
 * and `pop` mean a stack, transactions that append mean list-append, and reads that return a map mean a bank.
 * @throws ModelError if no model fits, or several do: `add` and `read` fit both a set and a counter
 */
export function modelFor(given: OperationTable, { initial = null, consistency }: ModelClues = {}): string {
  const table = withUsualFunctions(given);
  const { functions } = table;
  const words = [...functions, ...microFunctions(table)];
  const isQueue = functions.some((word) => ['offer', 'enqueue', 'put', 'add'].includes(word));
  if (words.some((word) => logFunctions.has(word) && !(word === 'poll' && isQueue))) return 'log';
  const isTransactional = functions.length === 1 && functions[0] === 'txn';
  if (isTransactional) return spokenFor(microVocabularies, microFunctions(table));
  if (hasOnlyTransactions(table)) {
    const model = spokenFor(microVocabularies, microFunctions(table));
    const hasOptions = consistency !== undefined || initial !== null;
    return model === 'rw-register' && !hasOptions && fitsLongFork(table) ? 'long-fork' : model;
  }
  if (resemblesTransactions(table))
    throw new ModelError(
      'the values look like transactions, but not all are lists such as [["r", key, value], ["w", key, value]]. Record them in that form, or add --model.',
    );
  const hasRegisters = functions.every((name) => registerFunctions.includes(name));
  if (initial !== null && hasRegisters && modelOfReads(table) !== 'bank') return 'register';
  const model = modelOfReads(table) ?? modelOfStore(table) ?? spokenFor(vocabularies, functions);
  return model === 'key-value' && hasRegisters && consistency !== undefined ? 'register' : model;
}

/**
 * `key-value` for a store of strings with `get` and `put`, `register` for other values and names; null if it is no store.
 * @throws ModelError if it is unclear how a missing key is recorded
 */
function modelOfStore({ functions, size, f, input, output, values }: OperationTable): string | null {
  const isAmong = (names: readonly string[]): boolean => functions.every((name) => names.includes(name));
  if (isAmong(['read', 'write', 'cas']) || isAmong(['read', 'remove'])) return null;
  const isText = values.every((value) => typeof value === 'string' || typeof value === 'boolean' || value === null);
  const hasFlags = (): boolean =>
    f.some((name, row) => functions[name] === 'put' && typeof values[input[row] ?? -1] !== 'string');
  if (
    functions.includes('append') ? isAmong(storeFunctions) : isAmong(['get', 'put', 'delete']) && isText && !hasFlags()
  )
    return 'key-value';
  if (!isAmong(registerFunctions)) return null;
  for (const zero of [0, -1]) {
    const place = values.indexOf(zero);
    const isWritten = (row: number): boolean =>
      input[row] === place && !['get', 'read', 'delete'].includes(functions[f[row] ?? 0] ?? '');
    const isRead =
      place >= 0 && f.some((name, row) => output[row] === place && ['get', 'read'].includes(functions[name] ?? ''));
    if (!isRead || Array.from({ length: size }, (_, row) => row).some(isWritten)) continue;
    if (values.some((value) => Array.isArray(value) && value[1] === zero)) continue;
    throw new ModelError(
      `${zero} is read but never written, so it may stand for a missing key. Record null for that, or add --model register if ${zero} is a value. If registers start at ${zero}, add --initial ${zero}.`,
    );
  }
  return 'register';
}

/** The inferred model; null: none fits, or several do. */
export function modelOrNull(table: OperationTable): string | null {
  try {
    return modelFor(table);
  } catch (error) {
    if (error instanceof ModelError) return null;
    throw error;
  }
}

function spokenFor(known: typeof vocabularies, words: readonly string[]): string {
  const found = known.find(([, vocabulary]) => words.every((word) => vocabulary.includes(word)));
  // Only `offer` or `poll` shows that `add` is that of a queue.
  if (found !== undefined && words.join() !== 'add') return found[0];
  const isSetOrCounter = words.every((word) => ['add', 'remove', 'read'].includes(word));
  const meant = isSetOrCounter
    ? ': set, set-full or jepsen-set for elements, counter or jepsen-counter for sums'
    : ` with --model. If no bundled model fits, ${ownModelAdvice}.`;
  throw new ModelError(`cannot infer the model from the functions ${words.join(', ')}; specify one${meant}`);
}

/** The value shapes of models that read and write but are not registers. */
const readShapes: readonly (readonly [model: string, isWritten: Looks, isRead: Looks])[] = [
  ['bank', () => false, isObject],
  ['comments', (value) => !Array.isArray(value), Array.isArray],
];

type Looks = (value: unknown) => boolean;

/** The first model that fits all written and all read values; null: none does, or nothing was read. */
function modelOfReads({ functions, values, size, f, type, input, output }: OperationTable): string | null {
  if (!functions.includes('read') || functions.some((name) => name !== 'read' && name !== 'write')) return null;
  const read = functions.indexOf('read');
  const written = new Set<unknown>();
  const answered = new Set<unknown>();
  for (let row = 0; row < size; row++) {
    if (f[row] !== read) written.add(values[input[row] ?? -1]);
    else if (type[row] === ok) answered.add(values[output[row] ?? -1]);
  }
  if (answered.size === 0) return null;
  const isOf = ([, isWritten, isRead]: (typeof readShapes)[number]): boolean =>
    [...answered].every(isRead) && [...written].every(isWritten);
  return readShapes.find(isOf)?.[0] ?? null;
}

/** Whether all values are lists of micro-operations. Many tests name a transaction after its content, such as `read` or `init`. */
function hasOnlyTransactions({ size, type, input, output, values }: OperationTable): boolean {
  let hasOne = false;
  for (let row = 0; row < size; row++) {
    const value = values[output[row] ?? -1] ?? values[input[row] ?? -1] ?? null;
    if (value === null && type[row] !== ok) continue;
    if (!Array.isArray(value) || !value.every(isMicroOperation)) return false;
    hasOne ||= value.length > 0;
  }
  return hasOne;
}

/** `["r", 1, 7]` */
function isMicroOperation(value: unknown): boolean {
  return Array.isArray(value) && value.length === 3 && microVocabularies.some(([, names]) => names.includes(value[0]));
}

/** Whether both reads and writes have micro-operations in another form. A register would take each of those for a value. */
function resemblesTransactions({ values }: OperationTable): boolean {
  const verbs = new Set<unknown>();
  for (const value of values) {
    if (!Array.isArray(value)) continue;
    for (const micro of Array.isArray(value[0]) ? value : [value])
      if (Array.isArray(micro) && micro.length === 3) verbs.add(micro[0]);
  }
  const has = (...names: readonly string[]): boolean => names.some((name) => verbs.has(name));
  return has('r', 'read', 'get') && has('w', 'write', 'put', 'set', 'append', 'a');
}

/** Whether each `read` only reads, and each `write` writes one key that no other one writes. */
function fitsLongFork({ size, f, functions, input, output, values }: OperationTable): boolean {
  const written = new Set<unknown>();
  for (let row = 0; row < size; row++) {
    const name = functions[f[row] ?? 0];
    const micros = itemsOf(values[output[row] ?? -1] ?? values[input[row] ?? -1]).map(itemsOf);
    if (name === 'read' && micros.every(([verb]) => verb === 'r')) continue;
    const [verb, key] = micros[0] ?? [];
    if (name !== 'write' || micros.length !== 1 || verb !== 'w' || written.has(key)) return false;
    written.add(key);
  }
  return functions.includes('read');
}

function microFunctions({ values }: OperationTable): readonly string[] {
  const found = new Set<string>();
  for (let place = 0; place < values.length; place += 1) {
    const value = values[place];
    if (!Array.isArray(value)) continue;
    for (let at = 0; at < value.length; at += 1) {
      const micro: unknown = value[at];
      if (!Array.isArray(micro) || typeof micro[0] !== 'string') continue;
      found.add(micro[0]);
      if (micro[0] === 'r' && Array.isArray(micro[2])) found.add('append'); // a list was read, so there are lists
    }
  }
  return [...found];
}
