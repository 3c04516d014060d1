import type { Op } from '#checker';
import { hiddenSecrets, type Secrets, secretPartLength } from '#foundation';

/** A shorter number is a value of most workloads by chance, and the gap among its neighbours would show it. */
export const secretNumberLengthMin = 6;

/**
 * Returns a function that gives an operation as it is stored; the same object if nothing changes. A secret becomes the same text in what is
 * written and in what is read, so most checkers compare as before.
 */
export function opHider(all: Secrets = {}): (op: Op) => Op {
  const secrets = valueSecrets(all);
  if (Object.keys(secrets).length === 0) return (op) => op;
  const hidden = (value: unknown): unknown => {
    if (typeof value === 'string') return hiddenSecrets(value, secrets);
    if (typeof value === 'number') return hiddenNumber(value, secrets);
    if (Array.isArray(value)) return value.map(hidden);
    return typeof value === 'object' && value !== null
      ? Object.fromEntries(Object.entries(value).map((entry) => entry.map(hidden)))
      : value;
  };
  return (op) => {
    const text = op.process === 'nemesis' ? '' : (JSON.stringify(op.value) ?? '');
    if (hiddenSecrets(text, secrets) === text) return op;
    const value = hidden(JSON.parse(text));
    return JSON.stringify(value) === text ? op : { ...op, value };
  };
}

/** A number that is a secret as a whole becomes its name. `secrets`: the result of `valueSecrets`. */
export function hiddenNumber(value: number, secrets: Secrets): number | string {
  const text = String(value);
  const hidden = text.length < secretNumberLengthMin ? text : hiddenSecrets(text, secrets);
  return /^\[[^[]*\]$/.test(hidden) ? hidden : value;
}

/** The secrets as they are hidden in the values of operations. There, a short declared one has to stand as a word. */
export function valueSecrets(secrets: Secrets = {}): Secrets {
  const inValues = (value: Secrets[string]): Secrets[string] =>
    typeof value === 'string' && value.length < secretPartLength ? { value, kind: 'short', isDeclared: true } : value;
  return Object.fromEntries(Object.entries(secrets).map(([name, secret]) => [name, inValues(secret)]));
}
