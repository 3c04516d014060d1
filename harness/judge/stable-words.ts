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
