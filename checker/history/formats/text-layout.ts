import { detectFormat, type Format } from './detect-format.ts';

/** Describes the text around the history in a file. */
export type TextLayout = Readonly<{
  /** The number of lines before the history: a title, or the text up to a Markdown fence (```). */
  titleLines: number;
  /** Whether the history ends at the next fence. */
  isFenced: boolean;
}>;

export const plainLayout: TextLayout = { titleLines: 0, isFenced: false };

/** The first line of a code block in Markdown: ``` or ~~~, and the name of a language. */
export const fence: RegExp = /^\s*(?:```|~~~)[ \t]*[\w-]*[ \t]*\r?$/;
/** Matches text that looks like an event. A matching line may be a truncated event, or an event in an unknown format. */
const eventLike = /[{}\t]|":|^\s*[[(]|:(?:invoke|ok|fail|info)\b|\b(?:call|return)\b/;
const titleLinesMax = 5;

/**
 * Finds the history at the start of a file, below a title or in a Markdown code block. Returns null if there is none.
 */
export function findHistory(beginning: string): Readonly<{ format: Format; layout: TextLayout }> | null {
  const lines = beginning.split('\n');
  const fenceAt = lines.findIndex((line) => fence.test(line));
  let titles = 0;
  for (const [at, line] of lines.entries()) {
    if (at === fenceAt) {
      const format = detectFormat(lines.slice(at + 1).join('\n'));
      return format === null ? null : { format, layout: { titleLines: at + 1, isFenced: true } };
    }
    if (isBlank(line)) continue;
    const format = detectFormat(lines.slice(at).join('\n'));
    const isTitle = /^#+ /.test(line) && format !== 'call-log' && format !== 'polylin';
    if (format !== null && !isTitle) return { format, layout: { titleLines: titles === 0 ? 0 : at, isFenced: false } };
    if (fenceAt < 0 && (titles === titleLinesMax || eventLike.test(line))) return null;
    titles += 1;
  }
  return null;
}

function isBlank(line: string): boolean {
  return line.trim() === '';
}
