import type { Op } from '#checker';
import { hiddenSecrets, type Secrets, secretPartLength } from '#foundation';

/** A shorter secret is a value of most workloads by chance. */
const lengthMin = 4;

/**
 * Returns a function that gives an operation as it is stored; the same object if nothing changes. A secret becomes the same text in what is
 * written and in what is read, so most checkers compare as before.
 */
export function opHider(all: Secrets = {}): (op: Op) => Op {
  const secrets = valueSecrets(all);
  if (Object.keys(secrets).length === 0) return (op) => op;
  const hidden = (value: unknown): unknown => {
    if (typeof value === 'string') return hiddenSecrets(value, secrets);
    if (Array.isArray(value)) return value.map(hidden);
    return typeof value === 'object' && value !== null
      ? Object.fromEntries(Object.entries(value).map((entry) => entry.map(hidden)))
      : value;
  };
  return (op) => {
    const text = op.process === 'nemesis' ? '' : (JSON.stringify(op.value) ?? '');
    return hiddenSecrets(text, secrets) === text ? op : { ...op, value: hidden(JSON.parse(text)) };
  };
}

/** The secrets that are hidden in the values of operations. A short one has to be declared, and to stand as a word. */
export function valueSecrets(secrets: Secrets = {}): Secrets {
  const entries = Object.entries(secrets).flatMap(([name, given]): (readonly [string, Secrets[string]])[] => {
    if (typeof given === 'string' && given.length >= secretPartLength) return [[name, given]];
    const secret = typeof given === 'string' ? ({ value: given, kind: 'short', isDeclared: true } as const) : given;
    return secret.kind === 'rare' || (secret.isDeclared === true && secret.value.length >= lengthMin)
      ? [[name, secret]]
      : [];
  });
  return Object.fromEntries(entries);
}
