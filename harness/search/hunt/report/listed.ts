import { oneLine } from '#foundation';

/** The first texts, and the number of the others. By default, they fill about one line. */
export function listed(texts: readonly string[], columns = 130): string {
  const tooMany = texts.findIndex((_, at) => texts.slice(0, at + 1).join(', ').length > columns);
  const count = tooMany === -1 ? texts.length : Math.max(1, tooMany);
  const shown = oneLine(texts.slice(0, count).join(', '), columns);
  return count < texts.length ? `${shown}, and ${texts.length - count} more` : shown;
}
