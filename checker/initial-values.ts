import { isObject, itemsOf } from '#foundation';
import { onlyRows } from './history/only-rows.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { areEqual } from './history/value-interner.ts';
import { attemptOf } from './linearizability/attempt-of.ts';
import { canonicalJson, isScalar } from './models/json.ts';
import { ModelError } from './models/model.ts';
import { type MultiRegisterState, multiRegisterModel } from './models/multi-register.ts';

/** The operations on the registers that start at `initial`. */
export type RegisterGroup = Readonly<{ table: OperationTable; initial: unknown }>;

/**
 * Groups independent registers by their initial values. `initial` is the value of all registers, or a map from keys to values.
 * @throws ModelError if a map can be neither
 */
export function registerGroups(table: OperationTable, initial: unknown): readonly RegisterGroup[] {
  if (isScalar(initial)) return [{ table, initial }];
  const held = table.values.flatMap((value) => [value, ...itemsOf(value)]);
  // The deciders compare the text of maps, so the fields need the order that they have in the history.
  const asHeld = (given: unknown): unknown =>
    isScalar(given) ? given : (held.find((value) => areEqual(value, given)) ?? given);
  if (!isObject(initial)) return [{ table, initial: asHeld(initial) }];
  const byKey = new Map(Object.entries(initial));
  if (!table.keys.some((key) => byKey.has(String(key)))) {
    if (held.some(isObject)) return [{ table, initial: asHeld(initial) }];
    throw new ModelError(
      `the initial values ${canonicalJson(initial)} name no key of this history. Give one value for all registers, as in --initial 0.`,
    );
  }
  const ofKeys = table.keys.map((key) => asHeld(byKey.get(String(key)) ?? null));
  const groups = Map.groupBy(Array.from({ length: table.size }).keys(), (row) => ofKeys[table.key[row] ?? -1] ?? null);
  return [...groups]
    .filter(([, rows]) => rows.some((row) => endings[table.type[row] ?? 0] === 'ok'))
    .map(([value, rows]) => ({ table: onlyRows(table, rows), initial: value }));
}

/**
 * A copy of transactions in which each read of an initial value returns null, which the checks take for the first version of a register.
 * @throws ModelError if `initial` does not fit, or if such a value is also written
 */
export function withInitialAsNull(table: OperationTable, initial: unknown): OperationTable {
  if (!isScalar(initial) && !isState(initial))
    throw new ModelError(`the initial values are one value or a map such as {"x": 10}, not ${canonicalJson(initial)}`);
  const byKey = new Map(isScalar(initial) ? [] : Object.entries(initial));
  const translated = (micro: unknown): unknown => {
    const [verb, key, value] = itemsOf(micro);
    const first = isScalar(initial) ? initial : (byKey.get(String(key)) ?? null);
    if (first === null || (value !== first && value !== null)) return micro;
    // A register with an initial value is never empty, so a read of null gets a value that nobody wrote.
    if (verb === 'r') return [verb, key, value === null ? '(nothing)' : null];
    if (value === null) return micro;
    throw new ModelError(
      `every write needs a unique value, but ${canonicalJson(key)} starts at ${canonicalJson(first)}, which is also written to it`,
    );
  };
  const values = [...table.values];
  const output = table.output.map((place, row) => {
    const ending = endings[table.type[row] ?? 0];
    const micros = values[place] ?? values[table.input[row] ?? -1];
    if (ending === 'fail' || !Array.isArray(micros)) return place;
    const copy = micros.map(translated);
    return ending === 'ok' ? values.push(copy) - 1 : place;
  });
  return { ...table, values, output };
}

/** The first state of a `multi-register` or a `bank`. @throws ModelError if `initial` does not fit the model */
export function initialState(table: OperationTable, model: string, initial: unknown): MultiRegisterState {
  if (model !== 'multi-register' && model !== 'bank')
    throw new ModelError(
      `initial values can be set for register, etcd-cas, multi-register, rw-register and bank only, and the model is ${model}`,
    );
  if (isState(initial)) return initial;
  if (model === 'bank' || !isScalar(initial))
    throw new ModelError(`the initial values of a ${model} are a map such as {"x": 10}, not ${canonicalJson(initial)}`);
  const registers = multiRegisterModel();
  const accesses = Array.from({ length: table.size }, (_, row) => attemptOf(table, row))
    .filter(({ type }) => type === 'ok')
    .flatMap((attempt) => registers.parse(attempt).input);
  return Object.fromEntries(accesses.map(({ register }) => [register, initial]));
}

function isState(value: unknown): value is MultiRegisterState {
  return isObject(value) && Object.values(value).every(isScalar);
}
