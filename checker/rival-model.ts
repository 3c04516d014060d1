import { isObject } from '#foundation';
import type { OperationTable } from './history/operation-table.ts';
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

/** Whether another model could overturn the verdict of an inferred one. */
export function hasRival(
  table: OperationTable,
  { model, kind }: Readonly<{ model: string; kind: VerdictKind }>,
): boolean {
  const rival = rivals.get(model);
  return rival !== undefined && rival.doubts.includes(kind) && rival.fits?.(table) !== false;
}

/** @throws ModelError if another model fits the history as well as the inferred one, and gives the opposite verdict */
export function refuseRivalModel(
  table: OperationTable,
  { model, kind }: Readonly<{ model: string; kind: VerdictKind }>,
  checkAs: (model: string) => VerdictKind,
): void {
  const rival = rivals.get(model);
  if (rival === undefined || !hasRival(table, { model, kind })) return;
  let other: VerdictKind;
  try {
    other = checkAs(rival.model);
  } catch (error) {
    if (error instanceof ModelError) return; // It does not fit.
    throw error;
  }
  if (other === kind || other === 'unknown') return;
  throw new ModelError(
    `two models fit this history. It is ${kind} as ${model}, which ${rival.meanings[0]}, and ${other} as ${rival.model}, which ${rival.meanings[1]}. Add --model ${model} or --model ${rival.model}.`,
  );
}
