import { visibleText } from '#foundation';

/** Letters and digits, with signs around and between them that mean nothing to Markdown or a tracker. */
const plainWord =
  /^(?!.*(?:www\.|gh-\d|:[\w+-]+:|:\/))[("]*\p{L}*[\p{L}\d](?:[\p{L}\d,.:;%'=/+-]|(?<=\w)_(?=[a-z\d]))*[)"]*[,.:;…]?$/iu;

/**
 * A line that stays text. Its other words become code, because a tracker finds @mentions and links also after a backslash. It must not
 * begin a line of the page, where "1." would begin a list.
 */
export function inline(text: string): string {
  const runs: { isPlain: boolean; words: string[] }[] = [];
  for (const word of visibleText(text).split(/\s+/).filter(Boolean)) {
    const isPlain = plainWord.test(word);
    if (runs.at(-1)?.isPlain === isPlain) runs.at(-1)?.words.push(word);
    else runs.push({ isPlain, words: [word] });
  }
  return runs.map(({ isPlain, words }) => (isPlain ? words.join(' ') : code(words.join(' ')))).join(' ');
}

export function code(text: string): string {
  const line = visibleText(text).replaceAll(/\s+/g, ' ');
  const marks = '`'.repeat(longestMarks(line) + 1);
  return marks.length === 1 ? `\`${line}\`` : `${marks} ${line} ${marks}`;
}

/** A block that no line of it can end. */
export function fenced(lines: readonly string[], language: 'text' | 'sh' = 'text'): string {
  const text = visibleText(lines.join('\n'));
  const fence = '`'.repeat(Math.max(3, longestMarks(text) + 1));
  return `${fence}${language}\n${text}\n${fence}`;
}

/** `items`: Markdown. */
export function list(items: readonly string[]): string {
  return items.map((item) => `- ${item}`).join('\n');
}

function longestMarks(text: string): number {
  return (text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 0);
}
