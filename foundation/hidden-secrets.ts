/** Secrets by name. */
export type Secrets = Readonly<Record<string, string>>;

/** A part of a secret with this many characters is hidden too, because programs cut and wrap their messages. */
export const secretPartLength = 8;

/** Fewer characters of base64 are part of too many other texts. */
const insideLengthMin = 4;

/** The name of the secret for each text to hide, and the lengths of these texts. */
type Parts = Readonly<{ names: ReadonlyMap<string, string>; lengths: readonly number[] }>;

const known = new WeakMap<Secrets, Parts>();

/**
 * Replaces each secret in `text` by its name in brackets: as it is, URL-encoded, escaped for JSON and in base64. Each line of a secret is
 * also replaced, and so is any part of `secretPartLength` characters.
 */
export function hiddenSecrets(text: string, secrets: Secrets): string {
  const parts = known.get(secrets) ?? partsOf(secrets);
  known.set(secrets, parts);
  const { names, lengths } = parts;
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
  for (const [name, secret] of Object.entries(secrets)) {
    for (const form of formsOf(secret).flatMap((whole) => whole.split('\n').map((line) => line.trim()))) {
      const length = Math.min(form.length, secretPartLength);
      for (let at = 0; length > 0 && at + length <= form.length; at += 1) names.set(form.slice(at, at + length), name);
    }
  }
  const lengths = new Set(Array.from(names.keys(), (part) => part.length));
  return { names, lengths: [...lengths].toSorted((one, other) => other - one) };
}

function formsOf(secret: string): readonly string[] {
  const base64 = base64Forms(secret);
  return [
    JSON.stringify(secret).slice(1, -1),
    secret.replaceAll(/\s+/g, ' '),
    ...[secret, ...base64].flatMap((form) => [form, ...urlForms(form)]),
  ];
}

/** A secret in base64, also in the alphabet for URLs: alone, and inside a longer text. */
export function base64Forms(secret: string): readonly string[] {
  const bytes = Buffer.from(secret);
  // The shortest secrets occur by chance, so they count only as a password after a colon.
  const inside = insideBase64(bytes.length < insideLengthMin ? Buffer.from(`:${secret}`) : bytes);
  return [bytes.toString('base64'), ...inside].flatMap((form) => [
    form,
    form.replaceAll('+', '-').replaceAll('/', '_'),
  ]);
}

/** The characters that `bytes` become inside a longer base64 text, such as `user:password`. They depend on the position. */
function insideBase64(bytes: Buffer): readonly string[] {
  return [0, 1, 2]
    .map((before) => {
      const text = Buffer.concat([Buffer.alloc(before), bytes]).toString('base64');
      return text.slice(Math.ceil((before * 4) / 3), Math.floor(((before + bytes.length) * 4) / 3));
    })
    .filter((text) => text.length >= insideLengthMin);
}

/** Libraries differ in the characters that they leave alone. */
function urlForms(text: string): readonly string[] {
  const usual = encodeURIComponent(text);
  const strict = usual.replaceAll(/[!'()*]/g, (sign) => `%${sign.charCodeAt(0).toString(16).toUpperCase()}`);
  const form = new URLSearchParams({ text }).toString().slice('text='.length);
  return [usual, form, strict, strict.replaceAll('%2F', '/'), strict.replaceAll('%20', '+'), encodeURI(text)];
}
