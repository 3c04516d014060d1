import type { OpType } from '../op.ts';

/** What a field of a history can be mapped to. */
export const fieldMeanings = [
  'process',
  'type',
  'f',
  'key',
  'value',
  'input',
  'output',
  'outcome',
  'error',
  'time',
  'start',
  'end',
  'commit',
] as const;
export type FieldMeaning = (typeof fieldMeanings)[number];

/** How to read records whose fields or outcomes have unusual names. A nested field is named by its path: `reply.code`. */
export type Mapping = Readonly<{
  /** The field for each meaning, such as `{ outcome: 'rc' }`. Default: found by its name, except `commit`, the order of commits. */
  fields?: Readonly<Partial<Record<FieldMeaning, string>>> | undefined;
  /**
   * The meaning of outcome words, such as `{ stored: 'ok' }`. `none` stands for operations without an outcome, and `*` for all words
   * that are neither listed nor certain.
   */
  outcomes?: Readonly<Record<string, OpType>> | undefined;
  /** Fields that say nothing about the operations. */
  ignoreFields?: readonly string[] | undefined;
  /** The order of events: their `lines` or their `time`. Default: their lines, if both orders give the same verdict. */
  order?: 'lines' | 'time' | undefined;
}>;
