import { amountIn, durationUnits } from './amount.ts';
import { nearestWord } from './nearest-word.ts';
import { UsageError } from './operating-error.ts';

/** Parses one of `words`. @throws UsageError with the nearest word */
export function oneOf<Word extends string>(option: string, text: string, words: readonly Word[]): Word {
  const word = words.find((candidate) => candidate === text);
  if (word === undefined) throw new UsageError(`${option} "${text}" is unknown; ${suggestion(text, words)}`);
  return word;
}

/** For an unknown word: suggests the nearest known one and lists all. */
export function suggestion(word: string, known: readonly string[]): string {
  return `did you mean "${nearestWord(word, known) ?? ''}"? Known: ${known.join(', ')}.`;
}

/** Parses a whole number from `min` to `max`. @throws UsageError */
export function wholeNumber(option: string, text: string, min: number, max: number): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (!(value >= min && value <= max)) {
    throw new UsageError(`${option} takes a whole number from ${min} to ${max}, not "${text}".`);
  }
  return value;
}

/**
 * Parses a number from `min` to `max`, for example `2.5`. `unit` and `word` (a keyword that the option also accepts) are only used in
 * the error message.
 * @throws UsageError
 */
export function decimalNumber(
  option: string,
  text: string,
  { min, max, unit, word }: { min: number; max: number; unit?: string; word?: string },
): number {
  const value = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (!(value >= min && value <= max)) {
    const ofUnit = unit === undefined ? '' : ` of ${unit}`;
    const orWord = word === undefined ? '' : `, or ${word}`;
    throw new UsageError(`${option} takes a number${ofUnit} from ${min} to ${max}${orWord}, not "${text}".`);
  }
  return value;
}

/** Parses a duration such as `15m`, into milliseconds. @throws UsageError */
export function durationMs(option: string, text: string): number {
  const parsed = amountIn(text, durationUnits);
  if (parsed !== null) return parsed;
  throw new UsageError(`${option} takes a time such as 90s, 15m or 2h, not "${text}".`);
}
