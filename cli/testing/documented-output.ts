/**
 * Compares the sample output of a page with what its commands printed. Returns the first line of the sample that was not printed, or not in
 * this order; null: there is none. Lines that the sample leaves out do not matter, and neither does the width of spaces.
 */
export function missingLine(sample: string, printed: string, numbers: Numbers = 'alike'): string | null {
  const lines = printed.split('\n');
  let next = 0;
  for (const shown of sample.split('\n').filter(isOutput)) {
    const pattern = linePattern(shown, numbers);
    const found = lines.findIndex((line, at) => at >= next && pattern.test(line));
    if (found === -1) return shown.trim();
    next = found + 1;
  }
  return null;
}

/**
 * How the numbers of a sample are compared. With `alike` they may differ, unless that changes the meaning: a node has to be the same, and
 * a share such as "3 of 5" has to remain none, some or all.
 */
export type Numbers = 'exact' | 'alike' | 'any';

/** Whether a line of a sample stands for one printed line. */
export function isOutput(shown: string): boolean {
  return !['', '…'].includes(shown.trim());
}

/** The text that a sample leaves out of a line. */
export const gaps: RegExp = /\s*…\s*/g;

/** Matches the printed lines that a line of a sample stands for. The groups `part0`, `part1` and so on capture the text around its gaps. */
export function linePattern(shown: string, numbers: Numbers): RegExp {
  const parts = shown.trim().replaceAll(/\s+/g, ' ').split(gaps);
  const sources = parts.map((part, at) => `(?<part${at}>${partSource(part, numbers, `share${at}`)})`);
  return new RegExp(String.raw`^\s*${sources.join('.*?').replaceAll(' ', String.raw`\s+`)}\s*$`);
}

/** It takes all digits, so that no gap beside it hides a part of the number. */
const number = String.raw`(?<!\d[.,]?)\d+(?:[.,]\d+)*(?![.,]?\d)`;
const timeUnit = String.raw`(?:µs|ms|s|min)\b`;
/** A number decides the unit of a duration (`900 ms`, `1.2 s`), and whether the next word is a plural (`1 fault`, `2 faults`). */
const tokens = new RegExp(
  String.raw`(?<node>\bn\d+\b)|(?<time>${number} ${timeUnit})|(?:(?<count>${number}) of )?(?<total>${number})(?: (?<noun>[a-z]+?)s?\b)?|[^]`,
  'g',
);

function partSource(part: string, numbers: Numbers, groupPrefix: string): string {
  return Array.from(part.matchAll(tokens), ({ 0: text, index, groups: { node, time, count, total, noun } = {} }) => {
    if (node !== undefined) return String.raw`${numbers === 'any' ? String.raw`n\d+` : node}\b`;
    const literal = text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
    if (time === undefined && total === undefined) return literal;
    if (numbers === 'exact') return String.raw`(?<!\d)${literal}(?!\d)`;
    if (time !== undefined) return `${number} ${timeUnit}`;
    const counted = noun === undefined ? number : `${number} ${noun}s?`;
    if (count === undefined) return counted;
    const sort = numbers === 'any' ? '' : sameSortOfShare({ count, total }, `${groupPrefix}_${index}`);
    return `${sort}${number} of ${counted}`;
  }).join('');
}

/** A lookahead for a share that is none, some or all, as this one is. */
function sameSortOfShare({ count, total }: Record<'count' | 'total', string | undefined>, group: string): string {
  if (count === '0') return '(?=0 )';
  const all = String.raw`(?<${group}>${number}) of \k<${group}>(?![.,]?\d)`;
  return count === total ? `(?!0 )(?=${all})` : `(?!0 |${all})`;
}
