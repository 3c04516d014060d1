import { visibleText } from './visible-text.ts';

/** The room for the answer of a command. */
export const screenSize = { lines: 24, columns: 120 } as const;

/** The longest label. The account of a test decides what stands under it. */
export const untestedLabel = 'Not tested';

/** The column in which the items of a labelled part begin. */
export const labelWidth: number = `${untestedLabel}: `.length;

/** One fact of an answer, such as its trigger. A part without items is left out. */
export type AnswerPart = Readonly<{
  /** Up to ten letters, so that the items stand in one column. */
  label?: string;
  /** Each begins a line. */
  items: readonly string[];
  /** The screen may leave out items beyond this number, and says how many. With 0 the whole part may go. Default: all items stay. */
  itemsMin?: number;
  /** The screen shows at most this many items, even if it has room, and says how many it leaves out. */
  itemsMax?: number;
  /** The items are commands or paths. Each gets the label, as in `Page: PATH`, and is never wrapped or cut. */
  isToCopy?: boolean;
  /** The command exists for this part, so it keeps all its items and words, and the other parts give way. Keep it short. */
  isNeverCut?: boolean;
  /** So many items at its start keep all their words, and always stay (default: 0). Keep them short. */
  itemsWhole?: number;
  /** The first item is the heading of a table, and is shown only with a row. An item that ends with a colon is a heading anyway. */
  hasHeading?: boolean;
}>;

/** Groups of parts, with an empty line between them. */
export type Answer = readonly (readonly AnswerPart[])[];

/** What is left of an answer while it is made to fit. `counts`: the items that each part shows. */
type Layout = Readonly<{ counts: ReadonlyMap<AnswerPart, number>; itemLinesMax: number; isSpaced: boolean }>;

/** Words stay readable beside a row that is wide in itself, such as the diagram of a large cluster. */
const hangingColumnsMin = 30;
/** Only a line that continues an item has this indent, so a program can join the lines again. */
const continued = ' '.repeat(labelWidth + 2);

/**
 * The text of an answer, in 24 lines of 120 columns. If the answer is longer, it loses its optional items, beginning at the end. After
 * that it loses its empty lines, the ends of long items, and at last the items of its longest parts. Only items to copy may be wider,
 * and only parts that are never cut may make it longer. `freeLines`: the room to leave for lines that the command prints afterwards.
 */
export function oneScreen(answer: Answer, freeLines = 0): string {
  let lines: readonly string[] = [];
  for (const layout of tighterLayouts(answer.flat().filter(({ isNeverCut }) => isNeverCut !== true))) {
    lines = linesOf(answer, layout);
    if (lines.length <= screenSize.lines - freeLines) break;
  }
  return `${lines.join('\n')}\n`;
}

/** The same answer with all its items and words, for a file. */
export function wholeAnswer(answer: Answer): string {
  const layout = { counts: new Map(), itemLinesMax: Number.POSITIVE_INFINITY, isSpaced: true };
  return `${linesOf(answer, layout).join('\n')}\n`;
}

/** A command or a path after its label. Without one, the part is empty. */
export function toCopy(label: string, item: string | null | undefined): AnswerPart {
  return { label, items: item ? [item] : [], isToCopy: true };
}

/** Undoes the wrapping of a screen, so that each item is one line. */
export function unwrapped(screen: string): string {
  return screen.replaceAll(new RegExp(`\n${continued}(?=\\S)`, 'g'), ' ');
}

/** A text as one line of up to `columns`, such as a line of progress. It is cut between words where it can be. */
export function oneLine(text: string, columns: number = screenSize.columns): string {
  return wrapped('', text, { linesMax: 1, columns })[0] ?? '';
}

/** A line of a table or a list in as many lines as it needs, up to `linesMax`. They continue below the start of `text`. */
export function hangingLines(
  start: string,
  text: string,
  linesMax: number = Number.POSITIVE_INFINITY,
): readonly string[] {
  const columns = Math.max(screenSize.columns, start.length + hangingColumnsMin);
  return wrapped(start, text, { linesMax, columns, hanging: ' '.repeat(start.length) });
}

function* tighterLayouts(parts: readonly AnswerPart[]): Generator<Layout> {
  const counts = new Map(parts.map((part) => [part, Math.min(part.items.length, part.itemsMax ?? screenSize.lines)]));
  const countOf = (part: AnswerPart): number => counts.get(part) ?? 0;
  const roomy = { counts, itemLinesMax: 3, isSpaced: true };
  yield roomy;
  for (const part of parts.toReversed()) {
    while (countOf(part) > (part.itemsMin ?? part.items.length)) {
      counts.set(part, countOf(part) - 1);
      yield roomy;
    }
  }
  for (const itemLinesMax of [3, 2, 1]) yield { counts, itemLinesMax, isSpaced: false };
  for (;;) {
    const [longest] = parts
      .filter((part) => countOf(part) > Math.max(1, part.itemsWhole ?? 0))
      .toSorted((one, other) => countOf(other) - countOf(one));
    if (longest === undefined) return;
    counts.set(longest, countOf(longest) - 1);
    yield { counts, itemLinesMax: 1, isSpaced: false };
  }
}

function linesOf(answer: Answer, layout: Layout): readonly string[] {
  const groups = answer.map((parts) => parts.flatMap((part) => partLines(part, layout)));
  return groups
    .filter((lines) => lines.length > 0)
    .flatMap((lines, at) => (layout.isSpaced && at > 0 ? ['', ...lines] : lines));
}

function partLines(part: AnswerPart, { counts, itemLinesMax }: Layout): readonly string[] {
  const { label, items, isToCopy = false, isNeverCut = false, itemsWhole = 0 } = part;
  const shown = items.slice(0, withoutLoneHeading(part, counts.get(part) ?? items.length));
  const head = label === undefined ? '' : `${label}: `;
  const more = `(and ${items.length - shown.length} more)`;
  const isCut = shown.length > 0 && shown.length < items.length;
  if (isToCopy) {
    // Nothing may follow a command, so the count takes a line. That is no gain if it stands for one item.
    const isCounted = isCut && shown.length < items.length - 1;
    const lines = (isCut && !isCounted ? items : shown).map((item) => visibleText(`${head}${item}`));
    return isCounted ? [...lines, `${' '.repeat(labelWidth)}${more}`] : lines;
  }
  return shown.flatMap((item, at) => {
    const start = label === undefined ? '' : (at === 0 ? head : '').padEnd(labelWidth);
    const end = isCut && at === shown.length - 1 ? ` ${more}` : '';
    const linesMax = isNeverCut || at < itemsWhole ? Number.POSITIVE_INFINITY : itemLinesMax;
    return wrapped(start, item, { linesMax, columns: screenSize.columns, end });
  });
}

/** The number of items to show in place of `count`. A heading goes with its last row, or keeps that row if nothing else would be left. */
function withoutLoneHeading({ items, hasHeading = false, itemsMin }: AnswerPart, count: number): number {
  const isContent = (item: string, at: number): boolean => !item.endsWith(':') && !(hasHeading && at === 0);
  if (count === 0 || count === items.length) return count;
  const fewer = items.slice(0, count).findLastIndex(isContent) + 1;
  return fewer > 0 || itemsMin === 0 ? fewer : items.findIndex(isContent) + 1 || count;
}

type Room = Readonly<{ linesMax: number; columns: number; end?: string; hanging?: string }>;

/** Spaces within the text stay, because an item may be a row of a table. `end` follows the text, also if that is cut. */
function wrapped(start: string, text: string, room: Room): readonly string[] {
  const { linesMax, columns, end = '', hanging = continued } = room;
  const lines: string[] = [];
  let indent = start;
  const flat = text.trimEnd().replaceAll(/\s+/g, (gap) => (gap.includes('\n') ? ' ' : gap.replaceAll('\t', ' ')));
  let rest = visibleText(flat);
  while (indent.length + rest.length + end.length > columns) {
    const width = Math.max(1, columns - indent.length - end.length);
    if (lines.length + 1 >= linesMax) return [...lines, `${indent}${lastLine(rest, width - 1)}…${end}`];
    // Only the last line needs room for the end.
    const free = columns - indent.length;
    const words = firstWords(rest, rest.length > free ? Math.max(1, free) : width, columns - hanging.length);
    lines.push(`${indent}${words}`);
    rest = rest.slice(words.length).trimStart();
    indent = hanging;
  }
  return [...lines, `${indent}${rest}${end}`];
}

/** The start of a text that is cut. It does not end with words that only announce the rest, as in `Rules not tested:`. */
function lastLine(text: string, room: number): string {
  const words = firstWords(text, room);
  const sentenceEnd = words.lastIndexOf('. ');
  const colon = text.indexOf(': ', sentenceEnd);
  const isLabel = colon >= words.length - 1 && !text.slice(sentenceEnd + 1, colon).includes('. ');
  return sentenceEnd > 0 && isLabel ? words.slice(0, sentenceEnd + 2) : words.replace(/:$/, '');
}

/**
 * A word is only split if it would leave half of the line empty and does not fit `nextRoom` either, and never inside a character. A number
 * keeps its unit.
 */
function firstWords(text: string, room: number, nextRoom = 0): string {
  const last = text.lastIndexOf(' ', room);
  const isBeforeUnit = last > 0 && /^\d (?:m?s\b|%)/.test(text.slice(last - 1, last + 4));
  const space = isBeforeUnit ? text.lastIndexOf(' ', last - 1) : last;
  const fitsNextLine = space > 0 && /^\S*/.exec(text.slice(last + 1, last + nextRoom + 2))?.[0].length !== nextRoom + 1;
  if (space > room / 2 || (nextRoom > 0 && fitsNextLine && text.slice(0, space).trim() !== ''))
    return text.slice(0, space).trimEnd();
  const start = text.slice(0, Math.max(room, 2));
  return /[\uD800-\uDBFF]$/.test(start) ? start.slice(0, -1) : start;
}
