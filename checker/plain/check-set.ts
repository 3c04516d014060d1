import { itemsOf } from '#foundation';
import type { OperationTable } from '../history/operation-table.ts';
import { knownOperations, setVocabulary } from './known-operations.ts';
import { endOf, nameOf, type PlainResult } from './plain-result.ts';

/** The result of `checkSet`. */
export type SetResult = PlainResult<{
  attemptCount: number;
  acknowledgedCount: number;
  okCount: number;
  lostCount: number;
  recoveredCount: number;
  unexpectedCount: number;
  ok: readonly unknown[];
  lost: readonly unknown[];
  recovered: readonly unknown[];
  unexpected: readonly unknown[];
}>;

/**
 * Checks the last `read` of a set. It must contain every element whose `add` was ok before it began (else the element is lost), and no
 * element whose add failed or had not begun (unexpected). Elements of crashed adds may be present (recovered). The verdict is
 * `unknown` without a read, or if the read lacks an element that was acknowledged later. Linear.
 */
export function checkSet(table: OperationTable): SetResult {
  const operations = knownOperations(table, setVocabulary('jepsen-set'));
  const adds = operations.filter(({ f }) => f === 'add');
  const lastRead = operations.findLast(({ f, type }) => f === 'read' && type === 'ok');
  const attempted = new Map(adds.map(({ input }) => [nameOf(input), input]));
  const acknowledged = new Map(adds.filter(({ type }) => type === 'ok').map(({ input }) => [nameOf(input), input]));
  const [readStart, readEnd] = lastRead ? [lastRead.invokeIndex, endOf(lastRead)] : [0, 0];
  const namesOf = (some: typeof adds): ReadonlySet<string> => new Set(some.map(({ input }) => nameOf(input)));
  const possible = namesOf(adds.filter(({ type, invokeIndex }) => type !== 'fail' && invokeIndex < readEnd));
  const due = namesOf(adds.filter((add) => add.type === 'ok' && endOf(add) < readStart));
  const earlier = operations.filter(({ f, type }) => f === 'read' && type === 'ok').length - 1;
  const read = new Map(itemsOf(lastRead?.output).map((element) => [nameOf(element), element]));

  const ok = [...attempted].filter(([name]) => read.has(name) && possible.has(name));
  const missing = lastRead ? [...acknowledged].filter(([name]) => !read.has(name)) : [];
  const lost = missing.filter(([name]) => due.has(name));
  const recovered = ok.filter(([name]) => !acknowledged.has(name));
  const unexpected = [...read].filter(([name]) => !possible.has(name));
  const valuesOf = (entries: readonly (readonly [string, unknown])[]): readonly unknown[] =>
    entries.map(([, value]) => value);
  const kind = lost.length + unexpected.length > 0 ? 'invalid' : lastRead && missing.length === 0 ? 'valid' : 'unknown';
  return {
    kind,
    ...(kind === 'unknown' &&
      missing[0] && {
        error: `The last read lacks ${missing[0][0]}, but began before its add had ended. End the history with a read.`,
      }),
    ...(earlier > 0 && {
      note: `Only the last of ${earlier + 1} reads was checked; the model set-full checks them all.`,
    }),
    attemptCount: attempted.size,
    acknowledgedCount: acknowledged.size,
    okCount: ok.length,
    lostCount: lost.length,
    recoveredCount: recovered.length,
    unexpectedCount: unexpected.length,
    ok: valuesOf(ok),
    lost: valuesOf(lost),
    recovered: valuesOf(recovered),
    unexpected: valuesOf(unexpected),
  };
}
