/** `path` and `word` match only as a whole, and `part` also inside a word. */
export type Replacement = Readonly<{ text: string; by: string; as: 'path' | 'word' | 'part' }>;

export type Replacer = (text: string) => string;

/** An escape such as `\n` or `%20` ends a word too. */
const wordStart = String.raw`(?:(?<![\p{L}\d])|(?<=\\[nrt]|%[\dA-F]{2}|\[[\d;]*m))`;

/**
 * Replaces texts in one pass, also where they are escaped for JSON or a URL. The longest match wins, and of equal texts the first. No line
 * break is added or removed, unless a text has one.
 */
export function replacer(replacements: readonly Replacement[]): Replacer {
  const forms = replacements
    .filter(({ text }) => text !== '')
    .flatMap((one) => formsOf(one.text).map((text) => ({ ...one, text })));
  const byText = new Map(forms.toReversed().map((one) => [one.text, one]));
  if (byText.size === 0) return (text) => text;
  const patterns = [...byText.values()].toSorted((one, other) => other.text.length - one.text.length).map(patternOf);
  const pattern = new RegExp(patterns.join('|'), 'gu');
  return (text) => text.replaceAll(pattern, (found) => byText.get(found)?.by ?? found);
}

function formsOf(text: string): readonly string[] {
  const json = JSON.stringify(text).slice(1, -1);
  return [text, json, json.replaceAll('/', '\\/'), encodeURI(text), encodeURIComponent(text)];
}

/** The start of a word is tested last, so that the search can skip to the first character. */
function patternOf({ text, as }: Replacement): string {
  const plain = text.replaceAll(/[\\^$.*+?()[\]{}|/]/g, String.raw`\$&`);
  if (as === 'part') return plain;
  const whole = `(?<=${wordStart}${plain})`;
  if (as === 'word') return String.raw`${plain}${whole}(?![\p{L}\d])`;
  // `/root` may be the end of another path, but a longer one may follow a flag, as in `-I/home/ann`.
  return String.raw`${plain}${text.lastIndexOf('/') > 1 ? '' : whole}(?![\p{L}\d_-])`;
}

/** JSON data with `replace` applied to its strings. The names of its fields stay, unless `replaceKey` changes them. */
export function replacedInJson<Value>(value: Value, replace: Replacer, replaceKey: Replacer = (key) => key): Value {
  return JSON.parse(JSON.stringify(value), (_key, part: unknown) => {
    if (typeof part === 'string') return replace(part);
    if (typeof part !== 'object' || part === null || Array.isArray(part)) return part;
    return Object.fromEntries(Object.entries(part).map(([key, field]) => [replaceKey(key), field]));
  });
}
