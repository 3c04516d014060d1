import { type Content, htmlRow, htmlTable, markup } from '#foundation';

/** A table of the page, without its empty columns. Null: it has no rows. */
export function pageTable(head: readonly string[], rows: readonly (readonly Content[])[]): Content {
  if (rows.length === 0) return null;
  const isEmpty = (cell: Content | undefined): boolean => cell === '' || (Array.isArray(cell) && cell.length === 0);
  const isUsed = head.map((_, column) => !rows.every((row) => isEmpty(row[column])));
  const used = (row: readonly Content[]): readonly Content[] => row.filter((_, column) => isUsed[column]);
  const body = rows.map((row) => htmlRow(used(row)));
  return markup`<div class="scroll">${htmlTable(used(head), body)}</div>`;
}
