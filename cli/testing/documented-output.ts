/**
 * Compares the sample output of a page with what its commands printed. Returns the first line of the sample that was not printed, or not in
 * this order; null: there is none. Lines that the sample leaves out do not matter, and neither does the width of spaces.
 */
export function missingLine(sample: string, printed: string, numbers: 'any' | 'exact' = 'any'): string | null {
  const lines = printed.split('\n').map(withSingleSpaces);
  let next = 0;
  for (const shown of sample.split('\n').map(withSingleSpaces)) {
    if (shown === '' || shown === '…') continue;
    const pattern = patternOf(shown, numbers);
    const found = lines.findIndex((line, at) => at >= next && pattern.test(line));
    if (found === -1) return shown;
    next = found + 1;
  }
  return null;
}

function withSingleSpaces(line: string): string {
  return line.trim().replaceAll(/\s+/g, ' ');
}

const number = String.raw`\d+(?:[.,]\d+)*`;
const timeUnit = String.raw`(?:µs|ms|s|min)\b`;
/** A number decides the unit of a duration (`900 ms`, `1.2 s`), and whether the next word is a plural (`1 fault`, `2 faults`). */
const tokens = new RegExp(`(?<gap> ?… ?)|(?<time>${number} ${timeUnit})|${number}(?: (?<noun>[a-z]+?)s?\\b)?|[^]`, 'g');

function patternOf(shown: string, numbers: 'any' | 'exact'): RegExp {
  const source = Array.from(shown.matchAll(tokens), ({ 0: text, groups: { gap, time, noun } = {} }) => {
    if (gap !== undefined) return '.*';
    if (numbers === 'exact' || !/^\d/.test(text)) return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
    if (time !== undefined) return `${number} ${timeUnit}`;
    return noun === undefined ? number : `${number} ${noun}s?`;
  });
  return new RegExp(`^${source.join('')}$`);
}
