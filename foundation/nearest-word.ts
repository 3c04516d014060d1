import { closest } from 'fastest-levenshtein';

export { distance as editDistance } from 'fastest-levenshtein';

/** The first word in `words` with the smallest edit distance to `word`. undefined: `words` is empty. */
export function nearestWord(word: string, words: readonly string[]): string | undefined {
  return closest(word, words);
}
