const wordsMax = 12;

/** The first words of a text, without those that differ from run to run: numbers, times, ids, addresses, paths and nodes. */
export function maskedText(text: string, nodes: readonly string[]): string {
  const words = text.replaceAll(/(?<![\w/])\/[\w./-]+/g, ' ').match(/[\p{L}\d_]+(?:-[\p{L}\d_]+)*/gu) ?? [];
  const isStable = (word: string): boolean => !/\d|^[a-f]{6,}$/i.test(word) && !nodes.includes(word);
  return words.filter(isStable).slice(0, wordsMax).join(' ');
}
