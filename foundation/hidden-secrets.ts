import { secretForms } from './secret-forms.ts';
import { type FoundSecret, isInAnyText, type SecretSpan, secretSpans } from './secret-spans.ts';

/** Secrets by name. A text is one that a definition declares. */
export type Secrets = Readonly<Record<string, string | FoundSecret>>;

/** A part of a declared secret with this many characters is hidden too, because programs cut and wrap their messages. */
export const secretPartLength = 8;

/** The name of the secret for each text to hide, and the lengths of these texts. `found`: the secrets that count only as a whole. */
type Parts = Readonly<{ names: ReadonlyMap<string, string>; lengths: readonly number[]; found: Secrets }>;

const known = new WeakMap<Secrets, Parts>();

/**
 * Replaces each secret in `text` by its name in brackets: as it is, and in the forms of `secretForms` and `encodedForms`. Each line of a secret is
 * also replaced, and so is any part of `secretPartLength` characters of a declared one.
 */
export function hiddenSecrets(text: string, secrets: Secrets): string {
  if (Object.keys(secrets).length === 0) return text;
  return textPieces(text, secrets)
    .map((piece) => (typeof piece === 'string' ? piece : piece.shown))
    .join('');
}

/** `shown` stands for `found`, whose first `overlap` characters belong to the piece before. */
type HiddenPiece = Readonly<{ shown: string; name: string; found: string; overlap: number }>;

/** The text that stays and the text that is hidden, in their order. */
export function textPieces(text: string, secrets: Secrets): readonly (string | HiddenPiece)[] {
  const parts = known.get(secrets) ?? partsOf(secrets);
  known.set(secrets, parts);
  const spans = [...partSpans(text, parts), ...secretSpans(text, parts.found)];
  const pieces: (string | HiddenPiece)[] = [];
  let end = 0;
  for (const { name, from, to } of spans.toSorted((one, other) => one.from - other.from)) {
    if (to <= end) continue;
    if (from > end) pieces.push(text.slice(end, from));
    const overlap = Math.max(0, end - from);
    pieces.push({ shown: overlap === 0 ? `[${name}]` : '', name, found: text.slice(from, to), overlap });
    end = to;
  }
  return [...pieces, text.slice(end)];
}

/** Returns a function like `hiddenSecrets` for texts that are compared. Those that differ only in their hidden parts get a number. */
export function distinctHider(secrets: Secrets = {}): (text: string) => string {
  const byHidden = new Map<string, string[]>();
  return (text) => {
    const hidden = hiddenSecrets(text, secrets);
    if (hidden === text) return text;
    const texts = byHidden.get(hidden) ?? [];
    if (!texts.includes(text)) texts.push(text);
    byHidden.set(hidden, texts);
    return texts[0] === text ? hidden : `${hidden} (${texts.indexOf(text) + 1})`;
  };
}

/** The secrets for a text that may have been cut before they are hidden: the parts of rare ones count too. */
export function cutSecrets(secrets: Secrets = {}): Secrets {
  return Object.fromEntries(
    Object.entries(secrets).map(([name, secret]) => [
      name,
      typeof secret !== 'string' && secret.kind === 'rare' ? secret.value : secret,
    ]),
  );
}

/** Replaces what `secretSpans` finds. `by` gets the name of the secret, and the text that has been found. */
export function replacedSecrets(text: string, secrets: Secrets, by: (name: string, found: string) => string): string {
  let replaced = '';
  let end = 0;
  for (const { name, from, to } of secretSpans(text, secrets)) {
    replaced += text.slice(end, from) + by(name, text.slice(from, to));
    end = to;
  }
  return replaced + text.slice(end);
}

/** Overwrites the secrets in binary data with `*`, so that lengths and offsets stay right. Returns whether there were any. */
export function maskSecrets(bytes: Buffer, secrets: Secrets): boolean {
  const spans = secretSpans(bytes.toString('latin1'), secrets);
  for (const { from, to } of spans) bytes.fill('*', from, to);
  return spans.length > 0;
}

/** The secrets that nodes and clients get as variables. */
export function declaredSecrets(secrets: Secrets = {}): Readonly<Record<string, string>> {
  return Object.fromEntries(
    Object.entries(secrets).flatMap(([name, secret]) => (typeof secret === 'string' ? [[name, secret]] : [])),
  );
}

/** The secrets that nobody has declared, and that have one of these kinds. */
export function foundSecretsOf(secrets: Secrets, ...kinds: readonly FoundSecret['kind'][]): Secrets {
  const found = Object.entries(secrets).filter(
    ([, secret]) => typeof secret !== 'string' && kinds.includes(secret.kind),
  );
  // The same object keeps its prepared search.
  return found.length === Object.keys(secrets).length ? secrets : Object.fromEntries(found);
}

function partSpans(text: string, { names, lengths }: Parts): readonly SecretSpan[] {
  const spans: SecretSpan[] = [];
  for (let from = 0; lengths.length > 0 && from < text.length; from += 1) {
    const length = lengths.find((candidate) => names.has(text.slice(from, from + candidate)));
    if (length !== undefined)
      spans.push({ name: names.get(text.slice(from, from + length)) ?? '', from, to: from + length });
  }
  return spans;
}

function partsOf(secrets: Secrets): Parts {
  const names = new Map<string, string>();
  const found = { ...foundSecretsOf(secrets, 'rare', 'short', 'public') };
  for (const [name, secret] of Object.entries(declaredSecrets(secrets))) {
    // Its rarer forms count only as a whole.
    found[name] = secret;
    if (isInAnyText(secret)) continue;
    for (const form of secretForms(secret).flatMap((whole) => whole.split('\n').map((line) => line.trim()))) {
      const length = Math.min(form.length, secretPartLength);
      for (let at = 0; length > 0 && at + length <= form.length; at += 1) names.set(form.slice(at, at + length), name);
    }
  }
  const lengths = new Set(Array.from(names.keys(), (part) => part.length));
  return { names, lengths: [...lengths].toSorted((one, other) => other - one), found };
}
