import { shellQuoted } from '#foundation';
import type { FieldMeaning } from './mapping.ts';
import { wordOf } from './outcome-words.ts';
import type { Entry, Field } from './record-fields.ts';

/** The words for a refusal because of an ignored field that may have `meaning`. */
export function aboutIgnored({ path }: Field, meaning: FieldMeaning, examples: readonly unknown[] = []): string {
  const shown = examples.length === 0 ? '' : ` (${examples.slice(0, 3).map(quoted).join(', ')})`;
  return `the ignored field ${quoted(path)}${shown} could change the verdict. If it is the ${meaning}, add ${mapped(meaning, path)}; if it means nothing, add ${ignored(path)}`;
}

export function mapped(meaning: FieldMeaning, path: string): string {
  return `--fields ${shellQuoted(`${meaning}=${path}`)}`;
}

export function ignored(path: string): string {
  return `--ignore-fields ${shellQuoted(path)}`;
}

/** `"status": "busy"` */
export function said({ field, value }: Entry): string {
  return `${quoted(field.path)}: ${quoted(value)}`;
}

/** The option that gives the word of `entry` an outcome. A message is too long for that, so `*` stands for it. */
export function meant({ value }: Entry, outcome: string): string {
  const word = wordOf(value);
  return `--outcomes ${shellQuoted(`${value !== true && /^[\w .-]{1,30}$/.test(word) ? word : '*'}=${outcome}`)}`;
}

export function quoted(value: unknown): string {
  const word = wordOf(value);
  const short = word.length > 40 ? `${word.slice(0, 40)}…` : word;
  return typeof value === 'string' ? JSON.stringify(short) : short;
}
