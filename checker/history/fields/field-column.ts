import { InexactNumber } from '../inexact-number.ts';
import { eventTime } from './read-time.ts';
import { type Field, isEmpty } from './record-fields.ts';
import { RowColumn } from './row-column.ts';

/** The numbers of an empty value, of a list or an object, and of a value that was not kept. */
export const emptyWord = 0;
export const listWord = 1;
export const uniqueWord = 2;

/** Bounds the memory for a field such as a measurement or an id. */
const wordsMax = 2 ** 16;

/** The values of one ignored field, at the invocation and at the completion of each operation. */
export class FieldColumn {
  readonly field: Field;
  /** The distinct values. The columns hold their indices. */
  readonly words: unknown[] = [null, [], undefined];
  readonly atCall: RowColumn = new RowColumn();
  readonly atEnd: RowColumn = new RowColumn();
  /** Only for events without a time. */
  readonly callTime: RowColumn = new RowColumn(Number.NaN);
  readonly endTime: RowColumn = new RowColumn(Number.NaN);
  /** True if the field contradicted an `ok`, or has the name of an outcome and a word that is not known. */
  isObjection = false;
  /** True if only writes count: for reads, the field is the output. */
  isOfWrites = false;
  readonly #numbers = new Map<unknown, number>();

  constructor(field: Field) {
    this.field = field;
  }

  add(id: number, value: unknown, isCall: boolean): void {
    if (!isEmpty(value)) (isCall ? this.atCall : this.atEnd).set(id, this.#numberOf(value));
  }

  addTime(id: number, value: unknown, isCall: boolean): void {
    const time = eventTime(value);
    if (time !== null) (isCall ? this.callTime : this.endTime).set(id, time);
  }

  #numberOf(value: unknown): number {
    if (typeof value === 'object') return value instanceof InexactNumber ? uniqueWord : listWord;
    const known = this.#numbers.get(value);
    if (known !== undefined) return known;
    if (this.words.length > wordsMax) return uniqueWord;
    this.#numbers.set(value, this.words.length);
    return this.words.push(value) - 1;
  }
}
