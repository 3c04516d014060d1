import { usualFunction } from './history/fields/function-kinds.ts';
import type { OperationTable } from './history/operation-table.ts';
import { ValueInterner } from './history/value-interner.ts';

const registerNames: Readonly<Record<string, string>> = {
  get: 'read',
  r: 'read',
  put: 'write',
  set: 'write',
  w: 'write',
  delete: 'write',
  remove: 'write',
};
const storeNames: Readonly<Record<string, string>> = { read: 'get', write: 'put', set: 'put', remove: 'delete' };
/** The models for which a `broadcast` adds an element, or a `write` if nothing else does. */
const addingModels: ReadonlySet<string | undefined> = new Set(['set-full', 'set-linearizable', 'jepsen-set']);

/** The functions of registers and of key-value stores, under all their names. */
export const registerFunctions: readonly string[] = ['read', 'write', 'cas', ...Object.keys(registerNames)];
export const storeFunctions: readonly string[] = ['get', 'put', 'append', 'delete', ...Object.keys(storeNames)];

/**
 * The table with the function names that a built-in `model` knows: `GET` is `get`, and for a register `get` is `read`. To a
 * register, `delete` writes null, and a `get` of "" found nothing, unless "" is written.
 */
export function withUsualFunctions(table: OperationTable, model?: string): OperationTable {
  const isRegister = model === 'register' || model === 'etcd-cas';
  const aliases = isRegister
    ? registerNames
    : model === 'key-value'
      ? storeNames
      : addingModels.has(model)
        ? { [table.functions.includes('add') || table.functions.includes('broadcast') ? 'broadcast' : 'write']: 'add' }
        : {};
  const usual = table.functions.map(usualFunction);
  const names = usual.map((name) => (Object.hasOwn(aliases, name) ? (aliases[name] ?? name) : name));
  if (names.every((name, index) => name === table.functions[index])) return table;
  const functions = [...new Set(names)];
  const places = names.map((name) => functions.indexOf(name));
  const renamed = { ...table, functions, f: table.f.map((place) => places[place] ?? 0) };
  if (!isRegister) return renamed;
  const values = new ValueInterner();
  for (const value of table.values) values.place(value);
  const nothing = values.place(null);
  const blank = table.values.indexOf('');
  const isDelete = (row: number): boolean =>
    usual[table.f[row] ?? 0] === 'delete' || usual[table.f[row] ?? 0] === 'remove';
  const isGet = (row: number): boolean => usual[table.f[row] ?? 0] === 'get';
  const input = table.input.map((value, row) => (isDelete(row) || isGet(row) ? nothing : value));
  const isBlankWritten =
    input.includes(blank) || table.values.some((value) => Array.isArray(value) && value.includes(''));
  const output = table.output.map((value, row) =>
    value >= 0 && (isDelete(row) || (isGet(row) && value === blank && !isBlankWritten)) ? nothing : value,
  );
  return { ...renamed, input, output, values: values.values };
}
