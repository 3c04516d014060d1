import type { Op } from '#checker';
import { foundSecretsOf, hiddenSecrets, type Secrets } from '#foundation';

/**
 * Returns a function that gives an operation as it is stored; the same object if nothing changes. A secret becomes the same text in what is
 * written and in what is read, so the checkers compare as before. Clients have hidden the declared secrets already.
 */
export function opHider(secrets: Secrets = {}): (op: Op) => Op {
  const rare = foundSecretsOf(secrets, 'rare');
  if (Object.keys(rare).length === 0) return (op) => op;
  const hidden = (value: unknown): unknown => {
    if (typeof value === 'string') return hiddenSecrets(value, rare);
    if (Array.isArray(value)) return value.map(hidden);
    return typeof value === 'object' && value !== null
      ? Object.fromEntries(Object.entries(value).map((entry) => entry.map(hidden)))
      : value;
  };
  return (op) => {
    const text = op.process === 'nemesis' ? '' : (JSON.stringify(op.value) ?? '');
    return hiddenSecrets(text, rare) === text ? op : { ...op, value: hidden(JSON.parse(text)) };
  };
}
