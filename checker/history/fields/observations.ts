import type { Position } from '../formats/position.ts';
import { FieldColumn } from './field-column.ts';
import { type FunctionKind, functionKind } from './function-kinds.ts';
import type { OutcomeWords } from './outcome-words.ts';
import type { Answer } from './read-operation.ts';
import { type Entry, type Field, type Found, taken } from './record-fields.ts';
import { RowColumn } from './row-column.ts';

/** How the outcome of an operation is known. `refused`: a conditional operation answered false. `flagged`: an event is `ok` by a second field. */
export const bases = { stated: 0, assumed: 1, 'not-ok': 2, unknown: 3, refused: 4, flagged: 5, finished: 6 } as const;

/** The first record that showed something. */
export type Example = Readonly<{ entry: Entry; place: Position }>;

/**
 * What the records of a history showed beyond the operations: ignored fields, and uncertain outcomes. Operations are numbered as the
 * reader meets them. Files such as outcome-doubts.ts draw the conclusions.
 */
export class Observations {
  readonly words: OutcomeWords;
  /** See `ReadOptions.keepsResults`. */
  readonly keepsResults: boolean;
  readonly basis: RowColumn = new RowColumn();
  readonly columns: Map<Field, FieldColumn> = new Map();
  /** The values of the field that states the order of commits. */
  readonly commits: Map<number, unknown> = new Map();
  /**
   * `notOk`, `unknownWord`: such outcomes. `falseRead`: a flag is false for a read or a take. `rival`: two fields may be the output.
   * `argument`: a read has one. `clock`: a time that is not understood goes back. `falseWrite`: a flag is false although no condition failed. `envelope`: an
   * output was inside an object.
   */
  readonly examples: Partial<
    Record<
      'notOk' | 'unknownWord' | 'falseRead' | 'falseTake' | 'falseWrite' | 'rival' | 'argument' | 'clock' | 'envelope',
      Example
    >
  > = {};
  /** The first answer to a write that is no outcome, such as its old value. */
  result: (Example & Readonly<{ f: string }>) | null = null;
  /** The functions for which a field said `ok`, or had a word that may mean it. */
  readonly stated: Map<string, Field> = new Map();
  /** True if a status says `fail` or `info` somewhere. Then its `ok` is meant, too. */
  hasStatedFailures = false;
  /** True if some `ok` read has a field for its value. */
  hasOutputs = false;
  /** A field such as `result` that holds outcomes as well as values. */
  mixed: Field | null = null;
  /** The results of reads that were taken for outcomes. */
  readonly readWords: Map<unknown, Example> = new Map();
  /** The field that holds the output of reads, if its name may also mean the outcome. */
  replies: Field | null = null;
  /** Whether keys and times are read, so that no ignored field can be them. */
  hasKeys = false;
  hasTimes = false;
  /** False if each record is a whole operation. */
  isOfEvents = true;

  constructor(words: OutcomeWords, keepsResults: boolean) {
    this.keepsResults = keepsResults;
    this.words = words;
  }

  /** Keeps the fields of a record that are no part of its operation. */
  ignore(id: number, entries: readonly Entry[], isCall: boolean): void {
    for (const { field, value } of entries) {
      const { role } = field;
      if (role === 'commit') {
        if (!isCall) this.commits.set(id, taken({ field, value }, 'commit'));
        continue;
      }
      const mayBeTime = !this.hasTimes && (role === 'unknown' || role === 'counter');
      if (mayBeTime) this.#columnOf(field).addTime(id, value, isCall);
      if (role === 'counter' || (role === 'label' && this.hasKeys)) continue;
      if (role !== 'comment' || this.words.ofText(value) !== 'unknown') this.#columnOf(field).add(id, value, isCall);
    }
  }

  /** Like `end`, for an event whose only word about its outcome is the `ok` in the field `type`. */
  endPlainly(id: number, f: string, type: Field, { value, others }: Found): void {
    if (others !== null) this.ignore(id, others, false);
    if (!this.stated.has(f)) this.stated.set(f, type);
    if (!this.hasOutputs && value !== undefined)
      this.hasOutputs = functionKind(f) === 'read' || functionKind(f) === 'take';
  }

  /** Keeps what is uncertain about the end of an operation. */
  end(id: number, f: string, answer: Answer, place: Position): void {
    const { type, basis, by, source, rival, unvalued } = answer;
    const kind = functionKind(f);
    const isAsking = kind === 'read' || kind === 'take';
    this.ignore(id, answer.others, false);
    for (const entry of answer.objections) {
      this.#object(id, entry).isObjection = true;
      if (entry.value === false && kind !== 'member') this.examples.falseWrite ??= { entry, place };
    }
    if (basis !== 'stated') this.basis.set(id, bases[basis]);
    if (by !== null) this.#noteOutcome(id, f, kind, answer, { entry: by, place });
    if (unvalued !== null) {
      this.mixed ??= unvalued.field;
      if (isAsking && this.readWords.size < 64) this.readWords.set(unvalued.value, { entry: unvalued, place });
      if (!isAsking && unvalued !== by && this.words.ofText(unvalued.value) === 'unknown')
        this.#object(id, unvalued).isOfWrites = true;
    }
    if (type !== 'ok') return;
    if (answer.dropped !== null) this.result ??= { entry: answer.dropped, place, f };
    if (rival !== null) this.examples.rival ??= { entry: rival, place };
    if (kind === 'member' && answer.output === false && f !== 'contains' && basis === 'assumed' && source !== null) {
      this.#object(id, source).isObjection = true;
    }
    if (!isAsking || source === null) return;
    this.hasOutputs = true;
    const { field } = source;
    if (field.role !== 'output' || field.isMapped) return;
    if (field.rank < 100) this.replies ??= field;
    else this.examples.envelope ??= { entry: source, place };
  }

  #noteOutcome(id: number, f: string, kind: FunctionKind, { type, basis }: Answer, example: Example): void {
    const { field, value } = example.entry;
    const { examples } = this;
    if (
      (type === 'ok' || basis === 'unknown') &&
      field.role !== 'error' &&
      (this.stated.get(f)?.role ?? 'type') === 'type'
    )
      this.stated.set(f, field);
    if (type === 'ok' && basis === 'stated' && this.isOfEvents && field.role !== 'type')
      this.basis.set(id, bases.flagged);
    if (basis === 'unknown') examples.unknownWord ??= example;
    if (basis === 'not-ok' && type === 'info') examples.notOk ??= example;
    if (type === 'ok') return;
    if (basis === 'stated' && value !== false && statuses.has(field.role)) this.hasStatedFailures = true;
    if (value !== false) return;
    if (basis === 'stated' && kind === 'conditional' && this.words.given(value) === undefined)
      this.basis.set(id, bases.refused);
    if (basis !== 'not-ok') return;
    if (kind === 'read') examples.falseRead ??= example;
    else if (kind === 'take') examples.falseTake ??= example;
    else if (kind === 'write') examples.falseWrite ??= example;
  }

  #object(id: number, { field, value }: Entry): FieldColumn {
    const column = this.#columnOf(field);
    column.add(id, value, false);
    return column;
  }

  #columnOf(field: Field): FieldColumn {
    let column = this.columns.get(field);
    if (column === undefined) {
      column = new FieldColumn(field);
      if (this.columns.size < columnsMax) this.columns.set(field, column);
    }
    return column;
  }
}

const statuses: ReadonlySet<string> = new Set(['type', 'tag', 'status', 'outcome']);
const columnsMax = 256;
