import { secretForms } from './secret-forms.ts';
import { type FoundSecret, secretSpans } from './secret-spans.ts';

/** Secrets by name. A text is one that a definition declares. */
export type Secrets = Readonly<Record<string, string | FoundSecret>>;

/** A part of a declared secret with this many characters is hidden too, because programs cut and wrap their messages. */
export const secretPartLength = 8;

/** The name of the secret for each text to hide, and the lengths of these texts. `found`: the secrets that are not declared. */
type Parts = Readonly<{ names: ReadonlyMap<string, string>; lengths: readonly number[]; found: Secrets }>;

const known = new WeakMap<Secrets, Parts>();

/**
 * Replaces each secret in `text` by its name in brackets: as it is, URL-encoded, escaped for JSON and in base64. Each line of a secret is
 * also replaced, and so is any part of `secretPartLength` characters of a declared one.
 */
export function hiddenSecrets(text: string, secrets: Secrets): string {
  const parts = known.get(secrets) ?? partsOf(secrets);
  known.set(secrets, parts);
  return replacedSecrets(hiddenParts(text, parts), parts.found, (name) => `[${name}]`);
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

function hiddenParts(text: string, { names, lengths }: Parts): string {
  if (lengths.length === 0) return text;
  let hidden = '';
  let end = 0;
  for (let at = 0; at < text.length; at += 1) {
    const length = lengths.find((candidate) => names.has(text.slice(at, at + candidate)));
    if (length === undefined) continue;
    if (at >= end) hidden += `${text.slice(end, at)}[${names.get(text.slice(at, at + length))}]`;
    end = Math.max(end, at + length);
  }
  return hidden + text.slice(end);
}

function partsOf(secrets: Secrets): Parts {
  const names = new Map<string, string>();
  for (const [name, secret] of Object.entries(declaredSecrets(secrets))) {
    for (const form of secretForms(secret).flatMap((whole) => whole.split('\n').map((line) => line.trim()))) {
      const length = Math.min(form.length, secretPartLength);
      for (let at = 0; length > 0 && at + length <= form.length; at += 1) names.set(form.slice(at, at + length), name);
    }
  }
  const lengths = new Set(Array.from(names.keys(), (part) => part.length));
  const found = foundSecretsOf(secrets, 'rare', 'short', 'public');
  return { names, lengths: [...lengths].toSorted((one, other) => other - one), found };
}
