/** Words, as in `currentEpoch`, `MANIFEST` or `ts`. Other mixtures of cases are random, as those of `mkstemp`. */
const words = /^(?:[a-z]*(?:[A-Z][a-z]{2,})*|[A-Z]+)$/;

/** A path with `*` for what differs between nodes and runs: numbers, hexadecimal ids, random names and the name of the node. */
export function filePattern(path: string, node: string): string {
  const masked = (word: string): string => {
    if (word === node || /^[\da-f]{8,}$/i.test(word)) return '*';
    if (words.test(word)) return word;
    const [, name = ''] = /^([a-z]{3,})\d+$/.exec(word) ?? [];
    return /^[a-f]*$/.test(name) ? '*' : `${name}*`;
  };
  return path.replaceAll(/[a-z\d]+/gi, masked).replaceAll(/\*(?:[-_.]\*)+/g, '*');
}
