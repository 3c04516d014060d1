import { maskedText } from '#foundation';
import type { TwinRow } from './twins.ts';

/** With these limits, both runs fit on one screen. */
const openMax = { first: 6, faults: 4, ownKinds: 6, blamed: 8 } as const;

/**
 * The rows of one run that a page shows at first: the first ones that the `other` run lacks, its own faults, one of each kind of log line and
 * call to the disk that only it has, and the end of the violation. A row that has only moved in time or to another client is no difference. Pure.
 */
export function differingRows(rows: readonly TwinRow[], other: readonly TwinRow[]): ReadonlySet<TwinRow> {
  const unmatched = Map.groupBy(other, contentOf);
  const different = rows.filter((row) => unmatched.get(contentOf(row))?.pop() === undefined);
  const { faults = [], deeds = [] } = Object.groupBy(different, ({ kind }) => (kind === 'fault' ? 'faults' : 'deeds'));
  const ownKinds = Map.groupBy(
    rows.filter(({ isOwn }) => isOwn),
    ({ text }) => maskedText(text, []),
  );
  return new Set([
    // Runs that differ only in their timing have no other rows to show.
    ...(different.length === 0 ? rows : deeds).slice(0, openMax.first),
    ...faults.slice(0, openMax.faults),
    ...[...ownKinds.values()].flatMap(([first]) => first ?? []).slice(0, openMax.ownKinds),
    ...rows.filter(({ isBlamed }) => isBlamed).slice(-openMax.blamed),
  ]);
}

function contentOf({ kind, lane, to, text, fate }: TwinRow): string {
  const ends = [lane, to].map((end) => end?.replace(/^client \d+$/, 'client'));
  const isNumbered = kind === 'operation' || kind === 'log';
  return JSON.stringify([ends, isNumbered ? text.replace(/\d+/, '') : text, fate]);
}
