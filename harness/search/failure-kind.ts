import { fingerprintOfSentence } from '../nightly/commands/fingerprint.ts';
import type { Attempt } from './search.ts';

/**
 * What tells the findings of one hunt apart: the check that failed, and the anomaly or the error line of the node. One bug may have
 * several kinds, but a frequent bug must not hide a rare one.
 */
export function failureKind({ fingerprint, sentence }: Pick<Attempt, 'fingerprint' | 'sentence'>): string {
  const [, errorLine] = /; first error line: (.*)/s.exec(sentence) ?? [];
  const [anomaly = ''] = sentence.replace(/ on [^\s:]+:/, ':').split(':');
  // Lines of logs have times, ids and addresses, often between quotes or brackets.
  const words = errorLine?.match(/\b[a-z]+\b/gi)?.filter((word) => !/^[a-f]+$/i.test(word));
  return `${fingerprint} ${words?.join(' ') ?? fingerprintOfSentence(anomaly)}`;
}
