import { base64Forms, encodedForms, secretForms } from './secret-forms.ts';

/**
 * A secret that no definition lists, so hiding it must do no harm. A `rare` one does not occur by chance, and is hidden everywhere. The
 * others are hidden only where they stand as a password. A `public` one, such as `postgres`, is also a name or a well-known default.
 * `isDeclared`: Compose lists it under `secrets`, so it is also hidden wherever it stands as a word.
 */
export type FoundSecret = Readonly<{ value: string; kind: 'rare' | 'short' | 'public'; isDeclared?: true }>;

export type SecretSpan = Readonly<{ name: string; from: number; to: number }>;

type Secrets = Readonly<Record<string, string | FoundSecret>>;

/** `fits`: whether the form is the secret between these texts. Absent: it always is. */
type Form = Readonly<{ name: string; text: string; fits?: (before: string, after: string) => boolean }>;

/** `forms`: by the text that `pattern` finds. */
type Search = Readonly<{ pattern: RegExp; forms: ReadonlyMap<string, readonly Form[]> }>;

/** Programs cut their messages, so this much of the beginning of a long secret is enough, if it has a digit. */
const headLength = 16;
/** A shorter line of a secret may be a mere bracket. */
const lineLengthMin = 8;
const contextLength = 100;
/** A regular expression cannot hold a whole file. */
const patternLengthMax = 256;
/** A shorter form of a secret is a part of other words by chance. */
const insideLengthMin = 6;

/** The texts before a password: an assignment, a flag, a line of a configuration, AUTH of Redis, XML, SQL, and the message of PostgreSQL. */
const beforePassword = [
  /(?:pass(?:wo?r?d|phrase)?|pwd|secret|token|[_-]key|auth)\\?["']?[ \t]*[=:][ \t]*\\?["']?$/i,
  /(?:(?:^|[\s"'])--?[\w-]*(?:pass(?:wo?r?d)?|secret|token|auth)|requirepass|masterauth|auth-pass \S+)(?: +["']?|["'], ?["'])$/i,
  /\b(?:AUTH |(?:AUTH|auth)(?:(?:\r\n|\\r\\n)[^\r\\]+){1,3}(?:\r\n|\\r\\n))$/,
  /(?:<[\w.:-]*(?:pass(?:wo?r?d)?|secret)>|pass(?:wo?r?d)?(?:["'] value=["']|<\/name>\s*<value>)|(?:password|identified by) +')$/i,
  // oxlint-disable-next-line no-control-regex -- the protocol is binary
  /p\0\0\0.$/s,
];

const searches = new WeakMap<Secrets, Search>();

/** The places of whole secrets in a text, in their order. Declared ones count as rare. */
export function secretSpans(text: string, secrets: Secrets): readonly SecretSpan[] {
  const search = searches.get(secrets) ?? searchOf(secrets);
  searches.set(secrets, search);
  const { pattern, forms } = search;
  const spans: SecretSpan[] = [];
  if (forms.size === 0) return spans;
  pattern.lastIndex = 0;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const from = match.index;
    let longest: SecretSpan | null = null;
    for (const { name, text: form, fits } of forms.get(match[0]) ?? []) {
      let to = from + match[0].length;
      while (to - from < form.length && text[to] === form[to - from]) to += 1;
      if (fits?.(text.slice(Math.max(0, from - contextLength), from), text.slice(to, to + 2)) === false) continue;
      if (to > (longest?.to ?? from)) longest = { name, from, to };
    }
    if (longest !== null) spans.push(longest);
    pattern.lastIndex = longest?.to ?? from + 1;
  }
  return spans;
}

/** Whether a secret is one character or two digits. Hiding it in each time and number would only show what it is. */
export function isInAnyText(secret: string): boolean {
  return /^(?:.|\d\d)$/.test(secret);
}

function searchOf(secrets: Secrets): Search {
  const all = Object.entries(secrets).flatMap(([name, secret]) => {
    if (typeof secret === 'string') return (isInAnyText(secret) ? passwordForms : rareForms)(name, secret);
    const { value, kind, isDeclared = false } = secret;
    if (kind === 'rare') return rareForms(name, value);
    return [...passwordForms(name, value), ...(isDeclared && !isInAnyText(value) ? wordForms(name, secret) : [])];
  });
  const headOf = ({ text, fits }: Form): string =>
    fits === undefined && /\d/.test(text.slice(0, headLength))
      ? text.slice(0, headLength)
      : text.slice(0, patternLengthMax);
  const forms = Map.groupBy(all, headOf);
  forms.delete('');
  const heads = [...forms.keys()].toSorted((one, other) => other.length - one.length);
  const pattern = new RegExp(heads.map((head) => head.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|'), 'g');
  return { pattern, forms };
}

function rareForms(name: string, value: string): readonly Form[] {
  const linesOf = (text: string): readonly string[] =>
    text.includes('\n') ? (text.match(/\S.*\S/g) ?? []).filter(({ length }) => length >= lineLengthMin) : [text];
  // Binary data is searched as Latin-1.
  const texts = [...secretForms(value), Buffer.from(value).toString('latin1'), ...encodedForms(value)].flatMap(linesOf);
  return Array.from(new Set(texts), (text) => ({ name, text }));
}

function wordForms(name: string, { value, kind }: FoundSecret): readonly Form[] {
  // An escape or a colour code ends with a letter or a digit too.
  const isWord = (before: string, after: string): boolean =>
    !/^[a-z\d]/i.test(after) && (!/[a-z\d]$/i.test(before) || /(?:\\[nrt]|%[\dA-F]{2}|\[[\d;]*m)$/.test(before));
  return rareForms(name, value).map((form) =>
    form.text.length < insideLengthMin || (kind === 'public' && form.text === value) ? { ...form, fits: isWord } : form,
  );
}

function passwordForms(name: string, value: string): readonly Form[] {
  const isPassword = (before: string, after: string): boolean =>
    (after.startsWith('@') && /[\w/]:$/.test(before)) ||
    (!/^(?:[\w-]|[.:/]\w)/.test(after) &&
      (before.replace(/["']?[=:] *["']?$/, '=').endsWith(`${name}=`) ||
        beforePassword.some((pattern) => pattern.test(before))));
  const isOfBasic = (before: string): boolean => /Basic [\w+/]*$/i.test(before);
  return [
    ...Array.from(new Set([value, encodeURIComponent(value)]), (text) => ({ name, text, fits: isPassword })),
    ...Array.from(new Set(base64Forms(`:${value}`)), (text) => ({ name, text, fits: isOfBasic })),
  ];
}
