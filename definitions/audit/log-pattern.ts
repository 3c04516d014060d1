/** The entries of `alarms` and `allowedAlarms`: texts, or regular expressions between slashes. */

/** Whether a line has the text, or matches the regular expression. A text that only looks like one is found too. */
export function logPattern(entry: string): (line: string) => boolean {
  const expression = expressionOf(entry);
  return (line) => line.includes(entry) || expression?.test(line) === true;
}

/** The entry as a plan stores it. The group keeps `/word/` from being read as a path. */
export function logPatternText(entry: string | RegExp): string {
  return typeof entry === 'string' ? entry : `/(?:${entry.source})/${entry.flags.replaceAll(/[dgy]/g, '')}`;
}

/** Why the value of `key` is unusable; null: it is fine. */
export function logPatternsObjection(key: string, entries: unknown): string | null {
  if (!Array.isArray(entries) || !entries.every((entry) => typeof entry === 'string' || entry instanceof RegExp)) {
    return `"${key}" has to be a list of texts and regular expressions, such as ["bad checksum", "/[1-9] lost pages/"].`;
  }
  for (const entry of entries as readonly (string | RegExp)[]) {
    const has = `"${key}" has ${typeof entry === 'string' ? JSON.stringify(entry) : String(entry)}`;
    try {
      const matches = logPattern(logPatternText(entry));
      if (matches('') && matches('x')) return `${has}, which matches every line; name words that the line must have.`;
    } catch (error) {
      const reason = (error as SyntaxError).message.split(': ').at(-1);
      return `${has}, which is no regular expression (${reason}); correct it, or put \\ before each special character.`;
    }
  }
  return null;
}

/** One word is a pattern, unless it is a usual folder or no plain word. */
const folderName = /^(?:bin|data|dev|etc|home|lib|mnt|opt|proc|root|run|srv|sys|tmp|usr|var|\w*[.+-][\w.+-]*)$/;

/** Null: a text. So is a path, such as `/data/` or `/var/lib/my db/`. @throws SyntaxError */
function expressionOf(entry: string): RegExp | null {
  const [, source, flags = ''] = /^\/(.+)\/([imsuv]*)$/s.exec(entry) ?? [];
  if (source === undefined) return null;
  const hasOperator = /[\\^$*?()[\]{}|]|\.\+/.test(source);
  const isPath = source.includes('/') || (flags !== 'i' && folderName.test(source));
  return hasOperator || !isPath ? new RegExp(source, flags) : null;
}
