/** What the pages of an explanation leave out, so that they stay small. */
import { abridged, isObject, type Markup, markup } from '#foundation';

const endRowsMax = 50;

/** Each abridged text and table has these words. */
export const leftOutMark = ' left out) …';

/** The content of a page, and a note if something in it is left out. */
export function withLeftOutNote(content: Markup): Markup {
  if (!content.text.includes(leftOutMark)) return content;
  return markup`${content}<p>The parts that are left out are in violation.jsonl of a run, or in the file that "check --minimal FILE" writes.</p>`;
}

/** The rows at both ends of a long table, and one that counts the others. */
export function endRows(rows: readonly Markup[]): readonly Markup[] {
  const count = rows.length - 2 * endRowsMax;
  if (count <= 1) return rows;
  return rows.toSpliced(endRowsMax, count, markup`<tr><td colspan="7">… (${count} operations left out) …</td></tr>`);
}

/** A copy of an explanation in which each string is abridged. */
export function withShortStrings<Data>(data: Data): Data {
  if (typeof data === 'string') return abridged(data) as Data;
  if (Array.isArray(data)) return data.map(withShortStrings) as Data;
  if (!isObject(data)) return data;
  return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, withShortStrings(value)])) as Data;
}
