import { isObject, itemsOf } from '#foundation';
import type { OperationTable } from '../history/operation-table.ts';
import { withUsualFunctions } from '../usual-functions.ts';
import { checkSetFull, type SetFullResult } from './check-set-full.ts';
import { anyValue, knownOperations, returningList, type Vocabulary } from './known-operations.ts';
import { endOf, nameOf } from './plain-result.ts';

const vocabulary: Vocabulary = {
  model: 'broadcast',
  expected: 'broadcast, or read with a list',
  functions: { broadcast: anyValue, read: returningList },
};

/**
 * Checks Maelstrom's `broadcast` workload. The rules are those of `set-full`, but a read may have an element twice. An
 * acknowledged element is also lost if one final read lacks it, so the order of the final reads does not matter.
 */
export function checkBroadcast(table: OperationTable): SetFullResult {
  const succeeded = knownOperations(table, vocabulary).filter(({ type }) => type === 'ok');
  const result = checkSetFull(withUsualFunctions(table, 'set-full'));
  const lost = new Map(result.lost.map((element) => [nameOf(element), element]));
  const adds = succeeded.filter(({ f }) => f === 'broadcast');
  for (const { f, input, output, invokeIndex } of succeeded) {
    if (f !== 'read' || !isObject(input) || input['final'] !== true) continue;
    const elements = new Set(itemsOf(output).map(nameOf));
    for (const add of adds)
      if (endOf(add) < invokeIndex && !elements.has(nameOf(add.input))) lost.set(nameOf(add.input), add.input);
  }
  const stale = result.stale.filter((element) => !lost.has(nameOf(element)));
  const stableCount = result.stableCount - (lost.size - result.lostCount);
  return {
    ...result,
    kind: lost.size > 0 || result.unexpected.length > 0 ? 'invalid' : stableCount === 0 ? 'unknown' : 'valid',
    stableCount,
    lostCount: lost.size,
    staleCount: stale.length,
    lost: [...lost.values()],
    stale,
  };
}
