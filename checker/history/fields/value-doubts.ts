import { untried } from '../doubt.ts';
import { isTransaction } from '../transaction-answer.ts';
import { emptyWord, listWord } from './field-column.ts';
import { aboutIgnored, ignored, mapped, quoted, said } from './questions.ts';
import { type Field, isEmpty, isRecord } from './record-fields.ts';
import type { Raised, Seen } from './seen.ts';

const always = { ifValid: untried, ifInvalid: untried } as const;

/** The doubts about which fields hold the values. */
export function* valueDoubts(seen: Seen): Generator<Raised> {
  yield* missingValues(seen);
  yield* ignoredOutputs(seen);
  yield* mistakenOutputs(seen);
}

function* missingValues(seen: Seen): Generator<Raised> {
  const { table, fields, observed } = seen;
  const unread = fields.filter(({ readAs, inner }) => readAs.length === 0 && inner === null);
  const likely = unread.find(({ role }) => role === 'unknown') ?? unread.find(({ role }) => role !== 'harmless');
  const ask = (what: string, meaning: 'value' | 'output'): Raised => ({
    question: `${what}. Name the field, as in ${mapped(meaning, likely?.path ?? 'NAME')}${
      unread.length === 0
        ? ''
        : `; ignored were ${unread
            .slice(0, 12)
            .map(({ path }) => quoted(path))
            .join(', ')}`
    }`,
    about: 'values',
    ...always,
  });
  let writes = 0;
  let reads = 0;
  let hasInputs = false;
  let hasAmounts = false;
  for (let row = 0; row < table.size; row += 1) {
    const kind = seen.kind(row);
    if (seen.isAsking(row)) reads += Number(seen.isOk(row));
    else hasInputs ||= seen.input(row) !== null;
    if (kind === 'write') writes += 1;
    hasAmounts ||= kind === 'member' || kind === 'other';
  }
  const mayBeAmount = hasAmounts && likely?.role === 'unknown' && table.functions.includes('add');
  if (!hasInputs && (writes > 0 || mayBeAmount)) yield ask('the model needs values, but no write has one', 'value');
  // A recorder may leave out a value that is null, but only if nothing else can be the value.
  const isPlain =
    unread.length === 0 && fields.some(({ readAs }) => readAs.includes('value')) && observed.mixed === null;
  if (reads > 0 && !observed.hasOutputs && !isPlain) yield ask('the model needs values, but no read has one', 'output');
  if (likely?.role !== 'unknown') return;
  // Only a user's model knows whether a function with another name has a result.
  const silent = new Set(
    seen.rows((row) => seen.isOk(row) && seen.kind(row) !== 'conditional').map((row) => table.f[row]),
  );
  for (let row = 0; row < table.size; row += 1) if ((seen.output(row) ?? null) !== null) silent.delete(table.f[row]);
  if (silent.size > 0)
    yield { question: aboutIgnored(likely, hasInputs ? 'output' : 'value'), about: 'unread', ...always };
}

/** If all reads seem to return the same, that may be a placeholder, and the result is in another field. */
function* ignoredOutputs(seen: Seen): Generator<Raised> {
  const { table, observed } = seen;
  if (observed.columns.size === 0) return;
  const hasReads = (row: number): boolean => {
    const input = seen.input(row);
    return isTransaction(input) && input.some(([f]) => f === 'r' || f === 'read');
  };
  const rows = seen.rows((row) => seen.isOk(row) && (seen.isAsking(row) || hasReads(row)));
  const same = table.output[rows[0] ?? 0];
  const isEcho = (row: number): boolean => table.output[row] === table.input[row];
  const isBlank = isEmpty(table.values[same ?? -1]) || table.values[same ?? -1] === 0;
  if (rows.length === 0 || !(rows.every(isEcho) || (isBlank && rows.every((row) => table.output[row] === same))))
    return;
  const written = seen.allWritten();
  const isRead = seen.marked(rows);
  for (const { field, atEnd, words } of observed.columns.values()) {
    const answers = rows.map((row) => seen.at(atEnd, row)).filter((word) => word !== emptyWord);
    if (answers.length === 0 || field.role === 'comment' || field.role === 'label' || field.readAs.length > 0) continue;
    const isOfReads =
      seen.rows((row) => isRead[row] === 0 && seen.at(atEnd, row) !== emptyWord && words[seen.at(atEnd, row)] !== 0)
        .length === 0;
    if (isOfReads || answers.some((word) => word === listWord || written.has(words[word]))) {
      yield { question: aboutIgnored(field, 'output'), ...always };
    }
  }
}

/** A field such as `result` may hold values, outcomes, or both. */
function* mistakenOutputs(seen: Seen): Generator<Raised> {
  const { examples, readWords, replies, mixed } = seen.observed;
  const { rival, argument, envelope } = examples;
  if (rival) {
    const { entry, place } = rival;
    const other = replies?.path ?? envelope?.entry.field.path ?? 'NAME';
    const question = `${quoted(entry.field.path)} and ${quoted(other)} differ, and either may be the result. Add ${mapped('output', other)}; if that field is the outcome, ${mapped('outcome', other)}; or ${ignored(other)}`;
    yield { question, place, ...always };
  }
  if (argument && seen.table.keys.length === 0) {
    const { entry, place } = argument;
    yield {
      question: `a read has the argument ${said(entry)}. If that is its key, give every operation a field "key"; if not, add ${mapped('input', entry.field.path)}`,
      place,
      ...always,
    };
  }
  if (readWords.size === 0 && replies === null && envelope === undefined) return;
  const written = seen.allWritten();
  for (const [word, { entry, place }] of readWords) {
    if (written.has(word)) yield { question: valueOrOutcome(entry.field, word), place, ...always };
  }
  if (
    envelope &&
    !isRecord(envelope.entry.value) &&
    seen.rows((row) => seen.kind(row) === 'write' && isRecord(seen.input(row))).length > 0
  ) {
    const { path } = envelope.entry.field;
    const question = `objects are written, so the result of a read may be ${quoted(path)} or the object around it. Add ${mapped('output', path)} or ${mapped('output', path.replace(/\.[^.]*$/, ''))}`;
    if (!seen.rows((row) => seen.isAsking(row)).some((row) => isRecord(seen.output(row))))
      yield { question, place: envelope.place, ...always };
  }
  if (replies === null) return;
  const texts = [...written].filter((value) => typeof value === 'string');
  const ofWrites = new Set(seen.observed.columns.get(replies)?.words);
  const isAppended = seen.table.functions.includes('append');
  const [odd] = seen.rows((row) => {
    const output = seen.output(row);
    if (!seen.isOk(row) || !seen.isAsking(row) || written.has(output) || isEmpty(output)) return false;
    if (typeof output === 'boolean' || ofWrites.has(output)) return true;
    if (typeof output !== 'string' || output === 'empty' || /^[\d.-]+$/.test(output)) return false;
    return (
      texts.length === 0 ||
      (mixed !== null && !(isAppended && texts.some((text) => text !== '' && output.includes(text))))
    );
  });
  if (odd !== undefined) yield { question: valueOrOutcome(replies, seen.output(odd)), ifInvalid: untried };
}

function valueOrOutcome(field: Field, value: unknown): string {
  return `${said({ field, value })} of a read may be its value or its outcome, and the verdict could depend on that. If the field always holds the value, add ${mapped('output', field.path)}; if it always holds the outcome, add ${mapped('outcome', field.path)}; else name the outcome, as in --outcomes WORD=fail`;
}
