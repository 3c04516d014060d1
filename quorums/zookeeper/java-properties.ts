import { Pair, parseLines } from 'dot-properties';

/** A key with its value, and the line in which it begins. */
export type Property = Readonly<{ key: string; value: string; line: number }>;

/** Reads the format of `java.util.Properties`. The last value of a key counts, and spaces at the end of a value belong to it. */
export function javaProperties(given: string): ReadonlyMap<string, Property> {
  // The library continues a key only after a backslash and a line feed.
  const text = given.replaceAll(/\r\n?/g, '\n');
  const properties = new Map<string, Property>();
  let [line, offset] = [1, 0];
  for (const node of parseLines(text, true)) {
    line += text.slice(offset, node.range[0]).split('\n').length - 1;
    [offset] = node.range;
    if (node instanceof Pair) properties.set(node.key, { key: node.key, value: node.value, line });
  }
  return properties;
}
