import { type Document, visit } from 'yaml';

/** A character that looks like a space or like nothing, and is a letter to YAML. Text from web pages and chats often has some. */
export type InvisibleCharacter = Readonly<{
  offset: number;
  /** `bare`: outside of quotes and keys. */
  within: 'key' | 'quotes' | 'bare';
  /** What it is, and what to do. */
  words: string;
}>;

const invisible = /(?![ \t\r\n])[\p{Z}\p{Cc}\p{Cf}\u034f\u115f\u1160\u2800\u3164\uffa0]/gu;

const names: Readonly<Record<string, string>> = {
  '00A0': 'a no-break space',
  '00AD': 'a soft hyphen',
  '200B': 'a zero-width space',
  '2028': 'a line separator',
  '2029': 'a paragraph separator',
  '202F': 'a narrow no-break space',
  FEFF: 'a byte order mark',
};

/** The invisible characters of a file, except those in comments. */
export function invisibleCharacters(text: string, document: Document): readonly InvisibleCharacter[] {
  if (text.search(invisible) === -1) return [];
  const places = new Map<number, InvisibleCharacter['within']>();
  visit(document, {
    Scalar(role, { type, range }) {
      const [start = 0, end = 0] = range ?? [];
      const within = type?.startsWith('QUOTE') ? 'quotes' : role === 'key' ? 'key' : 'bare';
      for (const { index } of text.slice(start, end).matchAll(invisible)) places.set(start + index, within);
    },
  });
  // After a syntax error, a character may belong to no scalar.
  const uncommented = text.replaceAll(/(?<=^|[ \t])#.*/gm, (comment) => ' '.repeat(comment.length));
  return [...text.matchAll(invisible)].flatMap(({ 0: character, index: offset }) => {
    const isStray = document.errors.length > 0 && uncommented[offset] !== ' ' && (offset > 0 || character !== '\ufeff');
    const within = places.get(offset) ?? (isStray ? 'bare' : null);
    return within === null ? [] : { offset, within, words: described(character) };
  });
}

function described(character: string): string {
  const code = (character.codePointAt(0) ?? 0).toString(16).toUpperCase().padStart(4, '0');
  const isSpace = /\p{Zs}/u.test(character);
  const name = names[code] ?? (isSpace ? 'an unusual space' : 'an invisible character');
  const remedy = isSpace
    ? 'replace it with a plain space'
    : /[\x85\u2028\u2029]/.test(character)
      ? 'replace it with a line break'
      : 'remove it';
  return `${name} (U+${code}); ${remedy}.`;
}
