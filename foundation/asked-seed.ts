import { randomInt } from 'node:crypto';
import { wholeNumber } from './option-values.ts';

/** The value of `--seed`, or a random seed. @throws UsageError */
export function askedSeed(text: string | undefined, max: number = Number.MAX_SAFE_INTEGER): number {
  return text === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', text, 0, max);
}
