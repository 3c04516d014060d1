import type { FunctionKind } from './function-kinds.ts';
import type { OutcomeWords, Said } from './outcome-words.ts';
import { type Entry, taken } from './record-fields.ts';

/** How an operation ended, and how certain that is. */
export type Ending = Readonly<{
  type: 'ok' | 'fail' | 'info';
  /**
   * `stated`: a field says so. `assumed`: it is `ok` because no field says otherwise.
   * `finished`: the same, but its status is a word such as `done`.
   * `not-ok`: it is `fail` or `info`. `unknown`:
   * the word is not known.
   */
  basis: 'stated' | 'assumed' | 'finished' | 'not-ok' | 'unknown';
  /** The field that decided. */
  by: Entry | null;
  /** Fields that contradict an `ok`, or that have a word which is not known. */
  objections: readonly Entry[];
}>;

/** A field and what it says. */
export type Statement = Readonly<{ entry: Entry; said: Said }>;

const none: readonly Entry[] = [];

/**
 * Combines what the fields of a record say about its outcome. An operation that may be `fail` or `info` is `info`, which allows
 * the most; a read without an answer is `fail`, because it has no effect either way.
 */
export function readEnding(statements: readonly Statement[], kind: FunctionKind, words: OutcomeWords): Ending {
  const first = (...wanted: readonly Said[]): Entry | undefined =>
    statements.find(({ said }) => wanted.includes(said))?.entry;
  const ended = (type: Ending['type'], basis: Ending['basis'], by: Entry | null): Ending => ({
    type: kind === 'read' && basis !== 'stated' && type === 'info' ? 'fail' : type,
    basis,
    by,
    objections: none,
  });
  for (const { entry } of statements) taken(entry, 'outcome');
  const named = statements.find(({ entry, said }) => entry.field.role === 'outcome' && said !== 'nothing');
  const ok = named === undefined || named.said === 'ok' ? first('ok') : undefined;
  if (ok !== undefined) {
    const objections = statements.filter(
      ({ entry, said }) =>
        said !== 'ok' && said !== 'nothing' && said !== 'missing' && (named === undefined || entry === named.entry),
    );
    const given = objections
      .map(({ entry }) => words.given(entry.value))
      .find((type) => type === 'fail' || type === 'info');
    if (given !== undefined) return ended(given, 'stated', objections[0]?.entry ?? ok);
    const by = statements.find(isFinished)?.entry ?? statements.findLast(({ said }) => said === 'ok')?.entry ?? ok;
    const absent = by.field.role === 'type' && objections.length === 0 ? words.given('none') : undefined;
    if (absent === 'fail' || absent === 'info') return ended(absent, 'stated', null);
    return { type: 'ok', basis: 'stated', by, objections: objections.map(({ entry }) => entry) };
  }
  const fail = first('fail');
  // An error next to `fail` is its reason, but a flag such as `unknown: true` contradicts it.
  const info = statements.find(
    ({ entry, said }) => said === 'info' && (fail === undefined || entry.field.role !== 'error'),
  );
  if (fail !== undefined && (info === undefined || fail === named?.entry)) return ended('fail', 'stated', fail);
  if (info !== undefined && fail === undefined) {
    return ended(kind === 'read' && info.entry.field.role === 'error' ? 'fail' : 'info', 'stated', info.entry);
  }
  const isAnswer = kind === 'read' || kind === 'take' || kind === 'delete';
  const notOk = fail ?? first('not-ok') ?? (isAnswer ? undefined : first('missing'));
  const unclear = notOk ?? first('unknown', 'invoke');
  const finished = unclear === undefined ? statements.find(isFinished) : undefined;
  if (finished !== undefined) return ended('ok', 'finished', finished.entry);
  const given = words.given(unclear === undefined ? 'none' : '*');
  if (given !== undefined && given !== 'invoke' && (unclear !== undefined || first('missing') === undefined)) {
    return ended(given, 'stated', unclear ?? null);
  }
  if (unclear !== undefined) return ended('info', notOk === undefined ? 'unknown' : 'not-ok', unclear);
  const missing = first('missing');
  return missing === undefined ? ended('ok', 'assumed', null) : ended('ok', 'stated', missing);
}

function isFinished({ entry: { field, value }, said }: Statement): boolean {
  return (
    said === 'nothing' &&
    (field.role === 'status' || field.role === 'outcome') &&
    /done|complet|finish|return/i.test(String(value))
  );
}
