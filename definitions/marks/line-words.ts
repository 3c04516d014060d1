import { isUtf8 } from 'node:buffer';
import { UsageError } from '#foundation';

/** The value of a variable. `otherwise`: the default in `${NAME:-default}`. @throws UsageError */
export type Variables = (name: string, otherwise: string | undefined) => string;

const variable = String.raw`\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?::?-([^}$'"\\\x60]*))?\})`;
const expansion = new RegExp(String.raw`\\\n|\\([$"\\\x60])|${variable}|\$[({[\d$?!#*@-]|\x60`, 'g');
/** A backslash before a space is what remains of a line break after YAML or a terminal has joined the lines. */
const gap = /(?:\s|\\[ \t]*\n(?:> )?|\\[ \t]|\\$|#.*)+/y;
/** An `&` before a name is part of an address that has no quotes. */
const piece = new RegExp(
  String.raw`'[^']*'|\$'(?:\\[^]|[^'\\])*'|\$?"(?:\\[^]|[^"\\])*"|\\[^]|${variable}|\$[^\s|;&<>'"\\]?|&(?=\w)|[^\s|;&<>'"\\$]+`,
  'y',
);
/** These only concern the output of the command. Arguments may follow a redirection. */
const ending = /\||(?:;|&&)\s*echo\b|[;&]\s*$|$/y;
const redirection = /(?:\d|&)?>[>&|]?[ \t]*/y;
const byteEscape = /\\(?:x[\da-fA-F]{1,2}|u[\da-fA-F]{1,4}|U[\da-fA-F]{1,8}|[0-7]{1,3}|c[A-Za-z]|[abeEfnrtv\\'"?])/g;
const escapes: Readonly<Record<string, number>> = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13, e: 27, E: 27 };

/** The words of one pasted command, as a shell would pass them. It runs nothing. Errors quote nothing, because any word may be a secret. @throws UsageError */
export function lineWords(pasted: string, variables: Variables): readonly string[] {
  const line = pasted.replaceAll('\r\n', '\n').replace(/^\s*[$%>]\s+/, '');
  if (/^\s*curl(?:\.exe)? .*?(?: \^"| [\^`]\n)|^\s*curl(?:\.exe)? \^"/.test(line))
    throw new UsageError('the line is written for Windows; copy it for bash.');
  const words: string[] = [];
  let at = 0;
  const take = (pattern: RegExp): string | null => {
    pattern.lastIndex = at;
    const [found = null] = pattern.exec(line) ?? [];
    at += found?.length ?? 0;
    return found;
  };
  for (take(gap); take(ending) === null; take(gap)) {
    const isOutput = take(redirection) !== null;
    const pieces: string[] = [];
    for (let found = take(piece); found !== null; found = take(piece)) pieces.push(found);
    if (/['"]/.test(line[at] ?? '')) throw new UsageError('a quote is not closed; paste the whole line.');
    if (pieces.length === 0)
      throw new UsageError(
        `"${line[at] ?? '>'}" needs a shell, and none runs the line; paste one curl command with its values.`,
      );
    if (!isOutput) words.push(...wordOf(pieces, variables));
  }
  return words;
}

/** A shell passes no word for an empty variable without quotes. */
function wordOf(pieces: readonly string[], variables: Variables): readonly string[] {
  const bare = pieces.map((text) => (/^(?:['"\\]|\$['"{])/.test(text) ? '"' : text)).join('');
  const braced = bare.match(/\{[^{}]*\}/g) ?? [];
  if (/^(?:\w+=)?~(?:\/|$)/.test(bare) || braced.some((text) => /,|\.\./.test(text)))
    throw new UsageError('a shell would expand "~" or "{a,b}"; put quotes around that value.');
  const word = pieces.map((text) => unquoted(text, variables)).join('');
  return word === '' && !pieces.some((text) => /^\$?['"]/.test(text)) ? [] : [word];
}

function unquoted(text: string, variables: Variables): string {
  if (text.startsWith("'")) return text.slice(1, -1);
  if (text.startsWith('\\')) return text === '\\\n' ? '' : text.slice(1);
  if (text.startsWith("$'")) {
    const bytes = Buffer.from(asBytes(text.slice(2, -1)).replaceAll(byteEscape, unescaped), 'latin1');
    // Firefox writes an emoji as two surrogates, which bash does not join.
    const hasSurrogate = text.match(/\\(?:u[dD][89a-fA-F]|[^])/g)?.some(({ length }) => length > 2) === true;
    if (isUtf8(bytes) && !bytes.includes(0) && !hasSurrogate) return bytes.toString();
    throw new UsageError(
      String.raw`an escape such as \xe9 or \ud83d gives no text in UTF-8; write the character itself.`,
    );
  }
  const inQuotes = /^\$?"(.*)"$/s.exec(text)?.[1];
  return (inQuotes ?? text).replaceAll(
    expansion,
    (all, sign?: string, bare?: string, braced?: string, otherwise?: string) => {
      if (all.startsWith('\\')) return sign ?? '';
      const name = bare ?? braced;
      if (name === undefined)
        throw new UsageError(`"${all}" needs a shell, and none runs the line; write its result, or use single quotes.`);
      const value = variables(name, otherwise);
      if (inQuotes !== undefined || !/[ \t\n]/.test(value)) return value;
      throw new UsageError(`a shell would split $${name} at its spaces; put double quotes around it.`);
    },
  );
}

function unescaped(escape: string): string {
  const [kind, digits] = [escape.charAt(1), escape.slice(2)];
  if (/u/i.test(kind)) return asBytes(String.fromCodePoint(Math.min(0x10_ff_ff, Number.parseInt(digits, 16))));
  if (kind === 'c') return String.fromCodePoint(Number.parseInt(digits, 36) - 9);
  if (/[x\d]/.test(kind))
    return String.fromCodePoint(kind === 'x' ? Number.parseInt(digits, 16) : Number.parseInt(kind + digits, 8));
  return kind in escapes ? String.fromCodePoint(escapes[kind] ?? 0) : kind;
}

/** One character for each byte of a text in UTF-8. */
export function asBytes(text: string): string {
  return Buffer.from(text).toString('latin1');
}
