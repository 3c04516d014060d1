import { isObject } from '#foundation';
import { usualFunction } from './history/fields/function-kinds.ts';
import { HistoryError } from './history/history-error.ts';
import { rowsWithoutKey } from './history/missing-keys.ts';
import { onlyRows } from './history/only-rows.ts';
import type { OperationTable } from './history/operation-table.ts';
import { splitByKey } from './history/split-by-key.ts';
import { ModelError } from './models/model.ts';
import type { VerdictKind } from './verdict.ts';

/** Another model with the same operations. `doubts`: the verdicts that it can overturn. `meanings`: of the inferred model, and of this one. */
type Rival = Readonly<{
  model: string;
  doubts: readonly VerdictKind[];
  meanings: readonly [string, string];
  fits?: (table: OperationTable) => boolean;
}>;

const rivals: ReadonlyMap<string, Rival> = new Map<string, Rival>([
  [
    'long-fork',
    {
      model: 'rw-register',
      doubts: ['valid', 'invalid'],
      meanings: ['only compares reads with each other', 'checks whole transactions'],
    },
  ],
  [
    'comments',
    {
      model: 'set-full',
      doubts: ['valid'],
      meanings: ['only checks the order in which writes appear', 'also finds lost writes'],
    },
  ],
  [
    'register',
    {
      model: 'multi-register',
      doubts: ['invalid'],
      meanings: ['takes a map for one value', 'takes each field for a register'],
      fits: ({ values }) => values.every((value) => value === null || isObject(value)),
    },
  ],
]);

/** Whether another model, or other keys, could overturn the verdict of an inferred one. */
export function hasRival(
  table: OperationTable,
  { model, kind }: Readonly<{ model: string; kind: VerdictKind }>,
): boolean {
  if (model === 'register' && kind === 'invalid' && mayHaveKeys(table)) return true;
  const rival = rivals.get(model);
  return rival !== undefined && rival.doubts.includes(kind) && rival.fits?.(table) !== false;
}

/** @throws ModelError if another model fits the history as well as the inferred one, and gives the opposite verdict */
export function refuseRivalModel(
  table: OperationTable,
  { model, kind }: Readonly<{ model: string; kind: VerdictKind }>,
  checkAs: (model: string, table: OperationTable) => VerdictKind,
): void {
  if (model === 'register' && kind === 'invalid') refuseRivalKeys(table, checkAs);
  const rival = rivals.get(model);
  if (!rival?.doubts.includes(kind) || rival.fits?.(table) === false) return;
  let other: VerdictKind;
  try {
    other = checkAs(rival.model, table);
  } catch (error) {
    if (error instanceof ModelError) return; // It does not fit.
    throw error;
  }
  if (other === kind || other === 'unknown') return;
  throw new ModelError(
    `two models fit this history. It is ${kind} as ${model}, which ${rival.meanings[0]}, and ${other} as ${rival.model}, which ${rival.meanings[1]}. Add --model ${model} or --model ${rival.model}.`,
  );
}

/** Whether a register without keys has a list among its values. The pair of a cas is none, but what it contains may be. */
function mayHaveKeys({ keys, functions, f, input, output, values }: OperationTable): boolean {
  const cas = functions.findIndex((name) => usualFunction(name) === 'cas');
  const hasList = (place: number, name: number): boolean => {
    const value = values[place];
    return Array.isArray(value) && (name !== cas || value.length !== 2 || value.some(Array.isArray));
  };
  return (
    keys.length === 0 && f.some((name, row) => hasList(input[row] ?? -1, name) || hasList(output[row] ?? -1, name))
  );
}

/** One register that holds pairs looks like several whose reads name their keys only in the response. */
function refuseRivalKeys(table: OperationTable, checkAs: (model: string, table: OperationTable) => VerdictKind): void {
  if (!mayHaveKeys(table)) return;
  let split: OperationTable;
  try {
    split = splitByKey(table, '');
  } catch (error) {
    if (error instanceof HistoryError) return; // The values are no pairs.
    throw error;
  }
  const keyed = [...split.key.keys()].filter((row) => split.key[row] !== -1);
  const isMostlyKeyed = split.keys.length > 1 && keyed.length > 2 * rowsWithoutKey(split).length;
  if (!isMostlyKeyed || checkAs('register', onlyRows(split, keyed)) !== 'valid') return;
  const row = rowsWithoutKey(split)[0] ?? table.input.findIndex((place) => !Array.isArray(table.values[place]));
  const bare =
    row === -1 ? '' : `, although operation ${row + 1}, a ${table.functions[table.f[row] ?? 0]}, asks for no key`;
  throw new ModelError(
    `this history is invalid as one register that holds pairs. It shows no violation if each pair is a key and a value${bare}. Add --model register for one register, or --by-key (byKey of readTable).`,
  );
}
