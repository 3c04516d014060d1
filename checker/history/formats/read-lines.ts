import { malformed } from './position.ts';
import { type TextOptions, textChunks } from './text-chunks.ts';

/** A longer line cannot be a history event, and must not fill the memory. */
const lineLengthMax = 2 ** 26;

/** A line without its terminator. `isLast`: nothing follows it; `isEnded`: it ends with a newline. */
export type Line = Readonly<{ text: string; number: number; isLast: boolean; isEnded: boolean }>;

/** A faster way to read some lines, without cutting them from the text around them. */
export type LineShortcut = Readonly<{
  /** Called with each chunk of the text. */
  load: (chunk: string) => void;
  /** If it can read the line at `from` in the chunk: the position after its newline. Else -1. */
  match: (from: number) => number;
  /** Called instead of `each` for the line that matched last. */
  take: (number: number) => void;
}>;

/**
 * Calls `each` with every line of the file, in order, without loading the whole file. Trailing empty lines are ignored
 * when determining the last line.
 * @throws HistoryError if the file cannot be read, is not UTF-8, or has an overlong line; also whatever `each` throws
 */
export async function readLines(
  file: string,
  each: (line: Line) => void,
  { shortcut, ...options }: TextOptions & Readonly<{ shortcut?: LineShortcut }> = {},
): Promise<void> {
  let number = 0;
  let rest: string[] = [];
  let restLength = 0;
  // Each line is held back until the next one shows that it was not the last.
  let held: Line | null = null;
  for await (const chunk of textChunks(file, options)) {
    let from = 0;
    shortcut?.load(chunk);
    // Avoid split, because a chunk may hold a quarter million empty lines.
    while (from < chunk.length) {
      const next = shortcut === undefined || restLength > 0 ? -1 : shortcut.match(from);
      if (shortcut !== undefined && next >= 0) {
        if (held !== null) each(held);
        held = null;
        ({ from, number } = takeMatches(shortcut, next, number));
        continue;
      }
      const end = chunk.indexOf('\n', from);
      if (end < 0) break;
      number += 1;
      if (end > from || restLength > 0) {
        // Join the pieces of a long line once, not after every piece.
        const text = restLength > 0 ? rest.join('') + chunk.slice(from, end) : chunk.slice(from, end);
        rest = [];
        restLength = 0;
        if (held !== null) each(held);
        held = { text, number, isLast: false, isEnded: true };
      }
      from = end + 1;
    }
    if (from < chunk.length) {
      rest.push(chunk.slice(from));
      restLength += chunk.length - from;
    }
    if (restLength > lineLengthMax) {
      throw malformed(
        { file, line: number + 1, column: 1 },
        `lines of at most ${lineLengthMax} characters`,
        rest.join(''),
      );
    }
  }
  if (restLength > 0) {
    if (held !== null) each(held);
    held = { text: rest.join(''), number: number + 1, isLast: false, isEnded: false };
  }
  if (held !== null) each({ ...held, isLast: true });
}

/**
 * Takes the line that has matched, and all that follow it and match. Most of the time is spent here, and V8 compiles a small function much
 * sooner than an asynchronous one.
 */
export function takeMatches(
  shortcut: LineShortcut,
  afterFirst: number,
  linesBefore: number,
): Readonly<{ from: number; number: number }> {
  const reached = { from: afterFirst, number: linesBefore };
  for (let next = afterFirst; next >= 0; next = shortcut.match(next)) {
    shortcut.take(++reached.number);
    reached.from = next;
  }
  return reached;
}
