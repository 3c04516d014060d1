/** A key with its value, and the line in which it begins. */
export type Property = Readonly<{ key: string; value: string; line: number }>;

/** Reads the format of `java.util.Properties`. The last value of a key counts, and spaces at the end of a value belong to it. */
export function javaProperties(text: string): ReadonlyMap<string, Property> {
  const properties = new Map<string, Property>();
  const lines = text.split(/\r\n?|\n/).map((line) => line.trimStart());
  for (let at = 0; at < lines.length; at += 1) {
    const line = at + 1;
    let whole = lines[at] ?? '';
    if (/^(?:[#!]|$)/.test(whole)) continue;
    while (lines[at]?.replaceAll('\\\\', '').endsWith('\\') === true) {
      at += 1;
      whole = whole.slice(0, -1) + (lines[at] ?? '');
    }
    const keyEnd = whole.replaceAll(/\\./g, '__').search(/[\s=:]|$/);
    const key = unescaped(whole.slice(0, keyEnd));
    properties.set(key, { key, value: unescaped(whole.slice(keyEnd).replace(/^\s*[=:]?\s*/, '')), line });
  }
  return properties;
}

const escapes: Readonly<Record<string, string>> = { t: '\t', n: '\n', r: '\r', f: '\f' };

function unescaped(text: string): string {
  return text.replaceAll(/\\(u[\da-fA-F]{4}|.)/g, (_, sign: string) =>
    sign.length > 1 ? String.fromCodePoint(Number.parseInt(sign.slice(1), 16)) : (escapes[sign] ?? sign),
  );
}
