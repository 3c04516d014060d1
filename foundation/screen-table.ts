import { hangingLines } from './one-screen.ts';
import { textTable } from './text-table.ts';

/**
 * A table whose last column has sentences, within the width of the screen. A long sentence continues in its column, in up to
 * `linesPerRow` lines. All rows have the same number of cells.
 */
export function screenTable(
  rows: readonly (readonly string[])[],
  linesPerRow: number = Number.POSITIVE_INFINITY,
): readonly (readonly string[])[] {
  // The mark keeps the spaces before the last column.
  const starts = textTable(rows.map((row) => [...row.slice(0, -1), '|']));
  return rows.map((row, at) =>
    hangingLines(starts[at]?.slice(0, -1) ?? '', row.at(-1) ?? '', linesPerRow).map((line) => line.trimEnd()),
  );
}
