import { type Content, htmlRow, htmlTable, markup, wideTable } from '#foundation';

/** `wideTable` has no headings for more. */
const stackedColumnsMax = 10;

/** A table of the page, without its empty columns. Null: it has no rows. */
export function pageTable(head: readonly string[], rows: readonly (readonly Content[])[]): Content {
  if (rows.length === 0) return null;
  const isEmpty = (cell: Content | undefined): boolean => cell === '' || (Array.isArray(cell) && cell.length === 0);
  const isUsed = head.map((_, column) => !rows.every((row) => isEmpty(row[column])));
  const used = <Cell>(row: readonly Cell[]): readonly Cell[] => row.filter((_, column) => isUsed[column]);
  const body = rows.map((row) => htmlRow(used(row)));
  if (used(head).length <= stackedColumnsMax) return wideTable(used(head), body);
  return markup`<div class="scroll">${htmlTable(used(head), body)}</div>`;
}
