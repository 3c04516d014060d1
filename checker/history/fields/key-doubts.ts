import type { Reading } from '../doubt.ts';
import { missingKeysDoubt } from '../missing-keys.ts';
import { emptyWord, type FieldColumn, listWord, uniqueWord } from './field-column.ts';
import { aboutIgnored } from './questions.ts';
import { isEmpty } from './record-fields.ts';
import type { Raised, Seen } from './seen.ts';

/** In a history without keys, an ignored field may be the key. In one with keys, an operation may lack its own. */
export function* keyDoubts(seen: Seen): Generator<Raised> {
  const { table, observed } = seen;
  if (table.functions.includes('txn')) return;
  if (table.keys.length > 0) return yield* [missingKeysDoubt(table) ?? []].flat();
  for (const column of observed.columns.values()) {
    if (column.field.role === 'comment' || column.field.readAs.length > 0) continue;
    const key = keysOf(seen, column);
    if (key === null) continue;
    const words = [...new Set(key)].map((word) => column.words[word]);
    const looksLikeKeys = words.every(
      (word) => typeof word === 'string' && /^(?:[a-z]|(?:k|key|reg)[-_:]?\d+|\/.*)$/.test(word),
    );
    const isId = words.length === table.size && !looksLikeKeys && words.some((word) => /\d/.test(String(word)));
    if (words.length < 2 || isId) continue;
    // Almost any field splits a valid history into invalid parts, so that alone is no reason for doubt.
    const fit = looksLikeKeys ? 'yes' : fitOfReads(seen, key);
    if (fit === 'no') continue;
    const readings: readonly Reading[] = [{ kind: 'key', key, count: column.words.length }];
    yield {
      question: aboutIgnored(column.field, 'key', words),
      ifValid: fit === 'yes' ? readings : [],
      ifInvalid: readings,
    };
  }
}

/** The word of each row; null unless every operation has one from its start. */
function keysOf(seen: Seen, { atCall, atEnd }: FieldColumn): Int32Array | null {
  const column = seen.observed.isOfEvents ? atCall : atEnd;
  const key = new Int32Array(seen.table.size).fill(uniqueWord + 1);
  for (const row of seen.rows(() => true)) {
    const word = seen.at(column, row);
    if (word === emptyWord || word === listWord || word === uniqueWord) return null;
    key[row] = word;
  }
  return key;
}

/** Whether the values that were read had been written under the same key. */
function fitOfReads(seen: Seen, key: Int32Array): 'yes' | 'no' | 'no reads' {
  const keysOfValue = new Map<unknown, Set<number | undefined>>();
  for (const row of seen.rows((each) => !isEmpty(seen.written(each)))) {
    const value = seen.written(row);
    keysOfValue.set(value, (keysOfValue.get(value) ?? new Set<number | undefined>()).add(key[row]));
  }
  const reads = seen.rows((row) => seen.isOk(row) && seen.isAsking(row) && keysOfValue.has(seen.output(row)));
  if (reads.length === 0) return 'no reads';
  return reads.every((row) => keysOfValue.get(seen.output(row))?.has(key[row])) ? 'yes' : 'no';
}
