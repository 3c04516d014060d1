import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, setVocabulary } from './known-operations.ts';
import { countsOf, endOf, nameOf, type PlainResult } from './plain-result.ts';

/** The result of `checkSetFull`. */
export type SetFullResult = PlainResult<{
  attemptCount: number;
  stableCount: number;
  lostCount: number;
  neverReadCount: number;
  staleCount: number;
  duplicatedCount: number;
  lost: readonly unknown[];
  neverRead: readonly unknown[];
  stale: readonly unknown[];
  /** Elements that one read returned more than once. */
  duplicated: readonly unknown[];
  /** Elements that a read returned although no add of them had begun, or all had failed. */
  unexpected: readonly unknown[];
}>;

type Fate = 'stable' | 'stale' | 'lost' | 'never-read';

/**
 * Checks a set with `add`s and many `read`s of all elements. An element is known once its add, or a read that saw it, is ok. It is
 * lost if a later read misses it and no read after that one sees it. It is stale if a later read misses it and another one sees it
 * again, which is an error only if the set promises to be `linearizable`. An element that nobody had added is an error too. Linear in
 * the elements of all reads.
 */
export function checkSetFull(table: OperationTable, options: Readonly<{ linearizable?: boolean }> = {}): SetFullResult {
  const operations = knownOperations(
    table,
    setVocabulary(options.linearizable === true ? 'set-linearizable' : 'set-full'),
  );
  const adds = Map.groupBy(
    operations.filter(({ f }) => f === 'add'),
    ({ input }) => nameOf(input),
  );
  const reads = operations.filter(({ f, type }) => f === 'read' && type === 'ok');
  const elementReads = readsByElement(adds, reads);
  const fates = new Map<Fate, unknown[]>([
    ['stable', []],
    ['stale', []],
    ['lost', []],
    ['never-read', []],
  ]);
  const unexpected: unknown[] = [];
  for (const [name, here] of elementReads) {
    const own = adds.get(name) ?? [];
    const isAdded = own.some(({ type, invokeIndex }) => type !== 'fail' && invokeIndex < here.seenBy);
    if (here.lastPresent >= 0 && !isAdded) unexpected.push(JSON.parse(name));
    else fates.get(fateOf(own, here))?.push(own[0]?.input);
  }
  const of = (fate: Fate): readonly unknown[] => fates.get(fate) ?? [];
  const duplicated = new Set(
    reads.flatMap(({ output }) =>
      [...countsOf(itemsOf(output))].filter(([, count]) => count > 1).map(([name]) => name),
    ),
  );

  const stableCount = of('stable').length + of('stale').length;
  const isBad =
    of('lost').length > 0 ||
    unexpected.length > 0 ||
    duplicated.size > 0 ||
    (options.linearizable === true && of('stale').length > 0);
  return {
    kind: isBad ? 'invalid' : stableCount === 0 ? 'unknown' : 'valid',
    attemptCount: adds.size,
    stableCount,
    lostCount: of('lost').length,
    neverReadCount: of('never-read').length,
    staleCount: of('stale').length,
    duplicatedCount: duplicated.size,
    lost: of('lost'),
    neverRead: of('never-read'),
    stale: of('stale'),
    duplicated: [...duplicated].map((name): unknown => JSON.parse(name)),
    unexpected,
  };
}

/** Positions for one element: the first completion of a read that saw it, and the last invocations of reads that saw and missed it. */
type ElementReads = { seenBy: number; lastPresent: number; lastAbsent: number };

function readsByElement(
  adds: ReadonlyMap<string, unknown>,
  reads: readonly Operation[],
): ReadonlyMap<string, ElementReads> {
  const elementReads = new Map<string, ElementReads>();
  for (const name of adds.keys()) elementReads.set(name, unseen());
  const neverMissed = new Map(elementReads); // elements that no later read missed; the loop begins with the last read
  for (const read of reads.toSorted((a, b) => b.invokeIndex - a.invokeIndex)) {
    const elements = new Set(itemsOf(read.output).map(nameOf));
    for (const name of elements) {
      let here = elementReads.get(name);
      if (here === undefined) {
        here = unseen();
        elementReads.set(name, here);
      }
      here.seenBy = Math.min(here.seenBy, endOf(read));
      here.lastPresent = Math.max(here.lastPresent, read.invokeIndex);
    }
    for (const [name, here] of neverMissed) {
      if (elements.has(name)) continue;
      here.lastAbsent = read.invokeIndex;
      neverMissed.delete(name);
    }
  }
  return elementReads;
}

function unseen(): ElementReads {
  return { seenBy: Number.POSITIVE_INFINITY, lastPresent: -1, lastAbsent: -1 };
}

function fateOf(adds: readonly Operation[], { seenBy, lastPresent, lastAbsent }: ElementReads): Fate {
  const knownAt = adds.reduce((first, add) => (add.type === 'ok' ? Math.min(first, endOf(add)) : first), seenBy);
  if (lastPresent > lastAbsent) return lastAbsent > knownAt ? 'stale' : 'stable';
  return lastAbsent > knownAt ? 'lost' : lastPresent === -1 ? 'never-read' : 'stable';
}
