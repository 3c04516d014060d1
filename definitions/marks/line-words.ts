import { UsageError } from '#foundation';

/** The value of a variable. `otherwise`: the default in `${NAME:-default}`. @throws UsageError */
export type Variables = (name: string, otherwise: string | undefined) => string;

const variable = String.raw`\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)(?::?-([^}]*))?\})`;
const inDoubleQuotes = new RegExp(String.raw`\\\n|\\([$"\\\x60])|${variable}|\$[({]|\x60`, 'g');
/** A backslash before a space is what remains of a line break after YAML or a terminal has joined the lines. */
const gap = /^(?:\s|\\[ \t]*\n(?:> )?|\\[ \t]|\\$|#.*)+/;
const piece = new RegExp(
  String.raw`^(?:'[^']*'|\$'(?:\\[^]|[^'\\])*'|"(?:\\[^]|[^"\\])*"|\\[^]|${variable}|\$[({]|&(?=\w)|[^\s|;&<>'"\\])`,
);
/** These only concern the output of the command. */
const ending = /^(?:\||\d?>|&>|(?:;|&&)\s*echo\b|;\s*$|$)/;
const escapes: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

/** The words of one pasted command, as a shell would pass them. It runs nothing. Errors quote nothing, because any word may be a secret. @throws UsageError */
export function lineWords(line: string, variables: Variables): readonly string[] {
  const words: string[] = [];
  let rest = line.replaceAll('\r\n', '\n').replace(/^\s*[$%>]\s+/, '');
  if (/^\s*curl(?:\.exe)? .*?(?: \^"| [\^`]\n)|^\s*curl(?:\.exe)? \^"/.test(rest))
    throw new UsageError('the line is written for Windows; copy it for bash.');
  for (rest = rest.replace(gap, ''); !ending.test(rest); rest = rest.replace(gap, '')) {
    if (/^['"]/.test(rest) && !piece.test(rest)) throw new UsageError('a quote is not closed; paste the whole line.');
    if (!piece.test(rest))
      throw new UsageError(
        `"${rest[0]}" needs a shell, and none runs the line; paste one curl command with its values.`,
      );
    let word = '';
    for (let found = piece.exec(rest); found !== null; found = piece.exec(rest)) {
      word += unquoted(found[0], variables);
      rest = rest.slice(found[0].length);
    }
    words.push(word);
  }
  return words;
}

function unquoted(text: string, variables: Variables): string {
  if (text.startsWith("'")) return text.slice(1, -1);
  if (text.startsWith('\\')) return text === '\\\n' ? '' : text.slice(1);
  if (text.startsWith("$'"))
    return text
      .slice(2, -1)
      .replaceAll(/(?:\\x[\da-fA-F]{2})+|\\(?:u[\da-fA-F]{4}|U[\da-fA-F]{8}|[0-7]{3}|[nrt\\'"?])/g, unescaped);
  return (text.startsWith('"') ? text.slice(1, -1) : text).replaceAll(
    inDoubleQuotes,
    (all, sign?: string, bare?: string, braced?: string, otherwise?: string) => {
      const name = bare ?? braced;
      if (name !== undefined) return variables(name, otherwise);
      if (all.startsWith('\\')) return sign ?? '';
      throw new UsageError(`"${all}" needs a shell, and none runs the line; write the result in its place.`);
    },
  );
}

function unescaped(escape: string): string {
  const [, kind = ''] = escape;
  if (kind === 'x') {
    // Firefox writes a character of Latin-1 in this way, and other programs write the bytes of UTF-8.
    const bytes = Buffer.from(escape.replaceAll('\\x', ''), 'hex');
    return bytes.toString(bytes.toString().includes('\ufffd') ? 'latin1' : 'utf8');
  }
  if (/u/i.test(kind)) return String.fromCodePoint(Math.min(0x10_ff_ff, Number.parseInt(escape.slice(2), 16)));
  return /\d/.test(kind) ? String.fromCodePoint(Number.parseInt(escape.slice(1), 8)) : (escapes[kind] ?? kind);
}
