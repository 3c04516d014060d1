/** How the shell reads a place in a script: outside of quotes, in quotes, or in a here-document. */
export type Quoting = 'none' | 'single' | 'double' | 'document' | 'quoted document';

/** Replaces each `mark` in a shell script by the text that fits the quotes around it. */
export function replacedInShell(script: string, mark: string, textFor: (quoting: Quoting) => string): string {
  const [first = '', ...others] = script.split(mark);
  return others.reduce((before, after) => `${before}${textFor(quotingAtEnd(before))}${after}`, first);
}

/** `text` as it has to be written at a place with this quoting, so that the shell takes it literally. */
export function literalText(text: string, quoting: Quoting): string {
  if (quoting === 'quoted document' || /^[\w@%+=:,./-]+$/.test(text)) return text;
  if (quoting === 'document') return text.replaceAll(/[$`\\]/g, String.raw`\$&`);
  if (quoting === 'double') return text.replaceAll(/[$`\\"]/g, String.raw`\$&`);
  const inSingle = text.replaceAll("'", String.raw`'\''`);
  return quoting === 'single' ? inSingle : `'${inSingle}'`;
}

/** Escapes, comments, the starts of here-documents, and the signs that begin or end quotes and substitutions. */
const token = /\\[^]|(?<=^|\s)#|<<-?\s*(?<quote>['"\\]?)(?<delimiter>[A-Za-z_]\w*)['"]?|\$\(|['"`()\n]/g;

function quotingAtEnd(script: string): Quoting {
  const open: string[] = [];
  let document: Readonly<Record<string, string | undefined>> | null = null;
  const signs = new RegExp(token);
  for (let found = signs.exec(script); found !== null; found = signs.exec(script)) {
    const [sign] = found;
    const isInDouble = open.at(-1) === '"';
    if (sign === open.at(-1)) open.pop();
    else if (sign === '$(' || (sign === '(' && !isInDouble)) open.push(')');
    else if (sign === '`' || sign === '"') open.push(sign);
    else if (isInDouble) continue;
    else if (sign.startsWith('<<')) document = found.groups ?? null;
    else if (sign === "'" || sign === '#') {
      const end = script.indexOf(sign === '#' ? '\n' : "'", signs.lastIndex);
      if (end === -1) return sign === '#' ? 'none' : 'single';
      signs.lastIndex = sign === '#' ? end : end + 1;
    } else if (sign === '\n' && document !== null) {
      const last = new RegExp(`^\\t*${document['delimiter']}$`, 'gm');
      last.lastIndex = signs.lastIndex;
      if (last.exec(script) === null) return document['quote'] === '' ? 'document' : 'quoted document';
      signs.lastIndex = last.lastIndex;
      document = null;
    }
  }
  return open.at(-1) === '"' ? 'double' : 'none';
}
