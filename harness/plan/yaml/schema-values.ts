/**
 * The parts of which the schemas of definitions and suites are made. Each reads a value, words its own errors, and tells the JSON Schema
 * what it accepts. A scalar is read from its text, so that YAML, JSON and modules get the same values and the same errors.
 */

import * as z from 'zod/mini';
import { countIn, durationMs, sizeBytes, suggestion, UsageError } from '#foundation';
import { betweenMessages, keyName } from './schema-problems.ts';

export type Schema<Value = unknown> = z.ZodMiniType<Value>;

/** The schemas of an object, by key. */
export type Shape = Readonly<Record<string, Schema>>;

/** Keywords of JSON Schema, and for the generated files: `tsType`, the type of the value; `label`, its name in the reference. */
type Notes = Readonly<{ tsType?: string; label?: string; [keyword: string]: unknown }>;

/** Adds notes to a new schema. */
export function noted<Value>(schema: Schema<Value>, notes: Notes): Schema<Value> {
  z.globalRegistry.add(schema, notes);
  return schema;
}

/** A key that may be absent. Editors and docs/reference/keys.md show its `summary` and its `rules`. */
export function optional<Value>(
  value: Schema<Value>,
  summary: string,
  ...rules: readonly string[]
): z.ZodMiniOptional<Schema<Value>> {
  return z.optional(value).register(z.globalRegistry, keyNotes(summary, rules));
}

/** A key that has to be there. If it is missing, the error has its `summary`, but not its `rules`. */
export function required<Value>(value: Schema<Value>, summary: string, ...rules: readonly string[]): Schema<Value> {
  const message = `"${keyName}" is missing: ${summary.replace(/^./, (first) => first.toLowerCase()).replaceAll('`', '"')}`;
  const present = z.transform((input: unknown, { issues }) => {
    if (input === undefined) issues.push({ code: 'custom', input, message });
    return input;
  });
  return noted(z.pipe(present, value), keyNotes(summary, rules));
}

function keyNotes(summary: string, rules: readonly string[]): Notes {
  return { summary, rules, description: [summary, ...rules].join(' ') };
}

/** One value, which `read` gets as text. `read` throws a UsageError, in which `keyName` stands for the key. */
export function scalar<Value>(read: (text: string) => Value, notes: Notes): Schema<Value> {
  const reader = z.transform((input: unknown, { issues }) => {
    if (typeof input !== 'string' && typeof input !== 'number' && typeof input !== 'boolean') {
      const kind = Array.isArray(input) ? 'a list' : typeof input === 'function' ? 'a function' : 'an object';
      const why = (input ?? null) === null ? 'has no value; add one, or remove it' : `takes one value, not ${kind}`;
      issues.push({ code: 'invalid_type', expected: 'string', input, message: `"${keyName}" ${why}.` });
      return z.NEVER;
    }
    try {
      return read(String(input));
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      issues.push({ code: 'custom', input, message: error.message });
      return z.NEVER;
    }
  });
  return noted(z.pipe(z.unknown(), reader), { tsType: 'string', ...notes });
}

/** Any text. A number or a boolean is read as it is written. */
export const text: Schema<string> = scalar(String, {
  anyOf: ['string', 'number', 'boolean'].map((type) => ({ type })),
});

/** The key `$schema` of a file. */
export const schemaKey: z.ZodMiniOptional<Schema<string>> = optional(
  text,
  'The JSON Schema of this file, for editors.',
);

/** A text that matches `pattern`. `expected` says so in words. */
export function textLike(pattern: RegExp, expected: string): Schema<string> {
  const read = (given: string): string => (pattern.test(given) ? given : refuse(`takes ${expected}`, given));
  const others = [1, true].filter((one) => pattern.test(String(one))).map((one) => ({ type: typeof one }));
  return scalar(read, { anyOf: [{ type: 'string', pattern: pattern.source }, ...others] });
}

/** One of `words`. */
export function word<Word extends string>(...words: readonly Word[]): Schema<Word> {
  return scalar((given) => knownWord(given, words), { enum: words });
}

/** `true` or `false`, in each spelling of YAML. */
export const flag: Schema<boolean> = scalar(
  (given) =>
    knownWord(/^(True|TRUE|False|FALSE)$/.test(given) ? given.toLowerCase() : given, ['true', 'false']) === 'true',
  { anyOf: [{ type: 'boolean' }, { enum: ['true', 'false'] }], tsType: 'boolean' },
);

const digits = '[0-9.][0-9_.]*([eE][+-]?[0-9]+)? *';

/** A whole number, such as `3` or `10k`, or else `keyword`. */
export function wholeNumber<Word extends string = never>(
  min: number,
  max: number,
  keyword?: Word,
): Schema<number | NoInfer<Word>> {
  const read = (given: string): number | Word => {
    const number = countIn(given) ?? Number.NaN;
    if (Number.isInteger(number) && number >= min && number <= max) return number;
    if (keyword !== undefined && /^\p{L}/u.test(given)) return knownWord(given, [keyword]);
    return refuse(`has to be a whole number from ${min} to ${max}`, given);
  };
  const anyOf = [
    { type: 'integer', minimum: min, maximum: max },
    { type: 'string', pattern: `^${digits}[kKMG]?$` },
    ...(keyword === undefined ? [] : [{ enum: [keyword] }]),
  ];
  return scalar(read, { anyOf, tsType: 'number' });
}

const timeText = { type: 'string', pattern: `^(${digits}[uµμmMsShHdD][A-Za-z]* *)+$`, label: 'time' };
const sizeText = { type: 'string', pattern: `^${digits}[bBkKmMgGtT][A-Za-z]*$`, label: 'size' };

/** A time with units, such as `1h30m`, in milliseconds. */
export const time: Schema<number> = scalar((given) => durationMs(keyName, given), timeText);

/** A size with a unit, in bytes. `1KB` is 1000 bytes. */
export const size: Schema<number> = scalar((given) => sizeBytes(keyName, given, { kilobyte: 1000 }), sizeText);

/** A number of seconds, or a time such as `2m`. */
export function seconds(min: number, max: number): Schema<number> {
  const range = { bare: 'seconds', minMs: 1000 * min, maxMs: 1000 * max } as const;
  const anyOf = [{ type: 'number', minimum: min, maximum: max }, { type: 'string', pattern: `^${digits}$` }, timeText];
  return scalar((given) => durationMs(keyName, given, range) / 1000, { anyOf, tsType: 'number', label: 'seconds' });
}

/** The first of several forms that fits. An error is that of the forms which have the value's shape: one value, a list or an object. */
export function either<const Forms extends readonly Schema[]>(...forms: Forms): Schema<z.output<Forms[number]>> {
  return z.union(forms);
}

/** A list with at least `min` items. */
export function items<Item>(item: Schema<Item>, min: 0 | 1 = 0): Schema<readonly Item[]> {
  return z.array(item, `"${keyName}" has to be a list.`).check(z.minLength(min, `"${keyName}" is empty; add an item.`));
}

/** The same, but one value counts as a list of one. */
export function list<Item>(item: Schema<Item>, min: 0 | 1 = 0): Schema<readonly Item[]> {
  return noted(
    z.union([
      items(item, min),
      z.pipe(
        item,
        z.transform((one) => [one]),
      ),
    ]),
    { isList: true },
  );
}

/** An object with keys that the user names, which match `names`. */
export function byName<Value>(
  value: Schema<Value>,
  example: string,
  names: RegExp = /^/,
): Schema<Readonly<Record<string, Value>>> {
  const error = ({ code }: Readonly<{ code: string }>): string =>
    `"${keyName}" ${code === 'invalid_key' ? 'cannot be a name here; write names' : 'takes names with values,'} such as ${example}.`;
  return z.record(z.string().check(z.regex(names)), value, { error });
}

/** An object with the keys of `shape` and no others. `unknownKey` words the error for another key. */
export function fields<Keys extends Shape>(
  shape: Keys,
  unknownKey?: (key: string) => string,
): Schema<z.output<z.ZodMiniObject<Keys>>> {
  const known = Object.keys(shape);
  const usual = (key: string): string => `unknown key "${key}"; ${suggestion(key, known)}`;
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? issue.keys.map(unknownKey ?? usual).join(betweenMessages)
        : `"${keyName}" has to be an object with the keys ${known.join(', ')}.`,
  });
}

function knownWord<Word extends string>(given: string, words: readonly Word[]): Word {
  const found = words.find((one) => one === given);
  if (found !== undefined) return found;
  throw new UsageError(`${keyName}: "${given}" is unknown; ${suggestion(given, words)}`);
}

function refuse(expected: string, given: string): never {
  throw new UsageError(`${keyName} ${expected}, not "${given}".`);
}
