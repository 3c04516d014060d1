import { countIn, durationIn, sizeIn } from './amount.ts';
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

/** Parses a whole number from `min` to `max`, for example `250` or `10k`. @throws UsageError */
export function wholeNumber(option: string, text: string, min: number, max: number): number {
  const value = countIn(text) ?? Number.NaN;
  if (!(Number.isInteger(value) && value >= min && value <= max)) {
    throw new UsageError(`${option} takes a whole number from ${min} to ${max}, not "${text}".`);
  }
  return value;
}

/**
 * Parses a number from `min` to `max`, for example `2.5` or `1k`. `unit` and `word` (a keyword that the option also accepts) are only used in
 * the error message.
 * @throws UsageError
 */
export function decimalNumber(
  option: string,
  text: string,
  { min, max, unit, word }: { min: number; max: number; unit?: string; word?: string },
): number {
  const value = countIn(text) ?? Number.NaN;
  if (!(value >= min && value <= max)) {
    const ofUnit = unit === undefined ? '' : ` of ${unit}`;
    const orWord = word === undefined ? '' : `, or ${word}`;
    throw new UsageError(`${option} takes a number${ofUnit} from ${min} to ${max}${orWord}, not "${text}".`);
  }
  return value;
}

/** `bare`: the unit of a number that has none; absent: a unit is required. The default range is 1 ms to 24 days, the longest delay of a timer. */
export type DurationRange = Readonly<{ bare?: 'seconds' | 'milliseconds'; minMs?: number; maxMs?: number }>;

/** Parses a duration such as `500ms` or `1h30m`, into milliseconds, which may have a fraction. @throws UsageError */
export function durationMs(
  option: string,
  text: string,
  { bare, minMs = 1, maxMs = 24 * dayMs }: DurationRange = {},
): number {
  const ms = durationIn(text, bare === undefined ? undefined : { seconds: 1000, milliseconds: 1 }[bare]);
  if (ms !== null && ms >= minMs && ms <= maxMs) return ms;
  const examples = maxMs < 3_600_000 ? '500ms or 2s' : '90s, 15m or 2h';
  const expected =
    ms === null
      ? `${bare === undefined ? '' : `a number of ${bare} or `}a time such as ${examples}`
      : `a time from ${withUnit(minMs, timeSteps)} to ${withUnit(maxMs, timeSteps)}`;
  throw new UsageError(`${option} takes ${expected}, not "${text}".`);
}

/** `bare`: the unit of a number that has none; absent: a unit is required. `kilobyte`: the bytes in `1KB` (default: 1024). */
export type SizeRange = Readonly<{ bare?: 'bytes' | 'MB'; minBytes?: number; maxBytes?: number; kilobyte?: 1000 }>;

/** Parses a size such as `1k` or `2GB`, into whole bytes. @throws UsageError */
export function sizeBytes(
  option: string,
  text: string,
  { bare, minBytes = 1, maxBytes = 2 ** 50, kilobyte }: SizeRange = {},
): number {
  const bytes = sizeIn(text, bare === undefined ? undefined : { bytes: 1, MB: 2 ** 20 }[bare], kilobyte);
  if (bytes !== null && bytes >= minBytes && bytes <= maxBytes) return Math.round(bytes);
  const examples = maxBytes < 2 ** 30 ? '1k or 4KB' : '500MB or 2G';
  const expected =
    bytes === null
      ? `${bare === undefined ? '' : `a number of ${bare} or `}a size such as ${examples}`
      : `a size from ${withUnit(minBytes, sizeSteps)} to ${withUnit(maxBytes, sizeSteps)}`;
  throw new UsageError(`${option} takes ${expected}, not "${text}".`);
}

const dayMs = 86_400_000;
const timeSteps = { d: dayMs, h: 3_600_000, m: 60_000, s: 1000, ms: 1 };
const sizeSteps = { TB: 2 ** 40, GB: 2 ** 30, MB: 2 ** 20, KB: 2 ** 10, B: 1 };

/** A limit in the largest unit that divides it. */
function withUnit(amount: number, steps: Readonly<Record<string, number>>): string {
  const all = Object.entries(steps);
  const [unit, step] = all.find(([, size]) => amount >= size && amount % size === 0) ?? all.at(-1) ?? ['', 1];
  return `${amount / step}${unit}`;
}
