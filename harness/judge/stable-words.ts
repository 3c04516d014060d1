import { maskedText } from '#foundation';

const wordsMax = 24;

/** The words of a text that are the same in every run. The long name of a logger counts as one word, or it would leave no room for the message. */
export function stableWords(text: string, nodes: readonly string[]): string {
  return text
    .split(/\s+/)
    .flatMap((part) => maskedText(part, nodes) || [])
    .slice(0, wordsMax)
    .join(' ');
}

/** The same for a message of a user's check. Quotes, lists and objects mostly hold the keys and values of one run. */
export function messageWords(message: string, nodes: readonly string[]): string {
  const values = /(?<!\w)(["']).*?\1|\[[^\]]*\]|\{[^}]*\}|\b(?:null|undefined|true|false|NaN|\w)\b/g;
  return stableWords(message.replaceAll(values, '0'), nodes);
}

/**
 * The text with a digit for each hexadecimal number of one letter, as in `the epoch, e, is old`. All other numbers below 170 have a digit.
 * Only a letter after a comma, a colon or `=` counts, and none in an assertion, whose letters are variables.
 */
export function withoutHexLetters(text: string): string {
  return /assert/i.test(text)
    ? text
    : text.replaceAll(/(?<=[,:] |\w=)[a-f](?=[,.;]?$|[,.;] )|(?<=[,:] |\w=)[b-f](?= \w)/g, '0');
}
