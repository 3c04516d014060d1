/** Fewer characters of base64 are part of too many other texts. */
const insideLengthMin = 4;
/** The hexadecimal digits of a shorter secret may be a number or an id. */
const encodedLengthMin = 6;

/** The ways in which programs write a secret: as it is, URL-encoded, escaped for JSON and in base64. */
export function secretForms(secret: string): readonly string[] {
  const base64 = base64Forms(secret);
  const json = JSON.stringify(secret).slice(1, -1);
  const escaped = (signs: RegExp): string =>
    json.replaceAll(signs, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
  return [
    // As JavaScript, PHP, Python and Go write JSON.
    json,
    json.replaceAll('/', '\\/'),
    escaped(/[^ -~]/g),
    escaped(/[<>&]/g),
    secret.replaceAll(/\s+/g, ' '),
    ...[secret, ...base64].flatMap((form) => [form, ...urlForms(form)]),
  ];
}

/** Rarer forms, whose parts also occur by chance: in hexadecimal digits, in UTF-16, escaped for XML, and with other escapes for URLs. */
export function encodedForms(secret: string): readonly string[] {
  if (secret.length < encodedLengthMin) return [];
  const hex = Buffer.from(secret).toString('hex');
  const wide = Buffer.from(secret, 'utf16le').toString('latin1');
  const xml = secret.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
  const inAttribute = (double: string, single: string): string => xml.replaceAll('"', double).replaceAll("'", single);
  return [
    ...[hex, hex.replaceAll(/../g, '%$&')].flatMap((form) => [form, form.toUpperCase()]),
    // Without its last zero, it fits both orders of bytes.
    wide.replace(/\0$/, ''),
    xml,
    ...["'", '&apos;', '&#39;', '&#x27;'].map((single) => inAttribute('&quot;', single)),
    inAttribute('&#34;', '&#39;'),
    ...urlForms(secret).map((form) => form.replaceAll(/%[\dA-F]{2}/g, (escaped) => escaped.toLowerCase())),
  ].filter((form) => form !== secret);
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
