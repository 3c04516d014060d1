import { firstWhere, printableText } from '#foundation';
import type { Row } from './timeline.ts';

/** `body`: the start of its bytes, as text, or else in base64. `size`: of all its bytes. */
export type PageRow = Omit<Row, 'data' | 'caption' | 'leftMs'> &
  Readonly<{ body?: string; isBinary?: true; size?: number }>;

/** The part of a timeline that the page has. `lanes`: the hosts, in their order. */
export type PageMessages = Readonly<{
  lanes: readonly string[];
  rows: readonly PageRow[];
  openAtMs: number;
  notes: readonly string[];
}>;

const budgetBytes = { shown: 5_000_000, folded: 1_500_000 } as const;
const bodyBytesMax = 2000;
const rowBytes = 200;
/** A cause comes first, so most rows are from before the focus. */
const shareBefore = 0.85;

/** Of a long run it keeps the rows around `focusMs`. */
export function pageMessages(all: readonly Row[], lanes: readonly string[], focusMs: number): PageMessages {
  const isFolded = ({ kind }: Row): boolean => kind === 'heartbeat' || kind === 'routine';
  const shown = all.filter((row) => !isFolded(row));
  const folded = all.filter(isFolded);
  const kept = [around(shown, focusMs, budgetBytes.shown), around(folded, focusMs, budgetBytes.folded)] as const;
  const span = (rows: readonly Row[]): string => `from ${seconds(rows[0])} to ${seconds(rows.at(-1))}`;
  const chosen = new Set(kept.flat());
  return {
    lanes,
    rows: all.filter((row) => chosen.has(row)).map(pageRow),
    openAtMs: focusMs,
    notes: [
      ...(kept[0].length < shown.length
        ? [
            `The page has only the rows ${span(kept[0])}. messages.txt has all, and "replay --messages --around TIME" moves this part.`,
          ]
        : []),
      ...(kept[1].length < folded.length
        ? [`It has folded messages only ${span(kept[1])}. packets.pcapng has all.`]
        : []),
    ],
  };
}

function around(rows: readonly Row[], focusMs: number, budget: number): readonly Row[] {
  const costOf = (row: Row | undefined): number =>
    rowBytes + (row?.fields?.length ?? 0) + 1.4 * Math.min(row?.data?.length ?? 0, bodyBytesMax);
  let from = firstWhere(0, rows.length, (at) => (rows[at]?.atMs ?? 0) > focusMs);
  let to = from;
  let used = 0;
  for (const share of [shareBefore, 1]) {
    while (from > 0 && used < share * budget) used += costOf(rows[--from]);
    while (to < rows.length && used < budget) used += costOf(rows[to++]);
  }
  return rows.slice(from, to);
}

function pageRow({ data, caption: _caption, leftMs: _leftMs, ...row }: Row): PageRow {
  if (data === undefined) return row;
  const text = printableText(data)?.slice(0, bodyBytesMax);
  return {
    ...row,
    size: data.length,
    ...(text === undefined ? { body: data.toString('base64', 0, bodyBytesMax), isBinary: true } : { body: text }),
  };
}

function seconds(row: Row | undefined): string {
  return `${((row?.atMs ?? 0) / 1000).toFixed(2)} s`;
}
