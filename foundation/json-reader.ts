import { isObject } from './json-value.ts';
import { nearestWord } from './nearest-word.ts';

type ErrorClass = new (message: string) => Error;

/**
 * A JSON value together with its location in the file, for example `the scenario: faults[0].node`. Each method returns
 * the value if it is valid. Otherwise it throws an error with the location, the expected value and the actual value.
 */
export class JsonReader {
  readonly value: unknown;
  readonly #subject: string;
  readonly #FileError: ErrorClass;
  readonly #path: string;

  /** `subject` names the file and begins every message. `FileError` is the class of the errors. `path` leads to `value`. */
  constructor(value: unknown, subject: string, FileError: ErrorClass, path = '') {
    this.value = value;
    this.#subject = subject;
    this.#FileError = FileError;
    this.#path = path;
  }

  get #place(): string {
    return this.#path === '' ? this.#subject : `${this.#subject}: ${this.#path}`;
  }

  /** Throws an error: the value must be `expected`. */
  refuse(expected: string): never {
    if (this.value === undefined) throw new this.#FileError(`${this.#place} is missing; it must be ${expected}`);
    const text = JSON.stringify(this.value);
    const shown = text.length > shownMax ? `${text.slice(0, shownMax - 1)}…` : text;
    throw new this.#FileError(`${this.#place} must be ${expected}, not ${shown}`);
  }

  /** The fields of an object that may have no keys except `known`. A missing field has the value undefined. */
  fields(known: readonly string[]): (key: string) => JsonReader {
    const unknown = this.entries().find(([key]) => !known.includes(key))?.[0];
    if (unknown !== undefined) {
      const nearest = nearestWord(unknown, known) ?? '';
      throw new this.#FileError(
        `${this.#place} has the unknown key "${unknown}"; did you mean "${nearest}"? Known: ${known.join(', ')}`,
      );
    }
    return (key) => this.field(key);
  }

  /** One field of an object, without validating the other keys. */
  field(key: string): JsonReader {
    const { value } = this;
    if (!isObject(value)) return this.refuse('an object');
    const path = this.#path === '' ? key : `${this.#path}.${key}`;
    return this.#inner(Object.hasOwn(value, key) ? value[key] : undefined, path);
  }

  /** The fields of an object with user-defined keys. */
  entries(): readonly (readonly [key: string, field: JsonReader])[] {
    const { value } = this;
    if (!isObject(value)) return this.refuse('an object');
    return Object.keys(value).map((key) => [key, this.field(key)]);
  }

  list<Item>(read: (item: JsonReader) => Item): readonly Item[] {
    const { value } = this;
    if (!Array.isArray(value)) return this.refuse('a list');
    return value.map((item: unknown, index) => read(this.#inner(item, `${this.#path}[${index}]`)));
  }

  /** Undefined if the value is missing. */
  optional<Item>(read: (value: JsonReader) => Item): Item | undefined {
    return this.value === undefined ? undefined : read(this);
  }

  text(): string {
    return typeof this.value === 'string' ? this.value : this.refuse('a string');
  }

  oneOf<Word extends string | number | boolean>(words: readonly Word[]): Word {
    return words.find((word) => word === this.value) ?? this.refuse(`one of ${words.join(', ')}`);
  }

  number(): number {
    return typeof this.value === 'number' ? this.value : this.refuse('a number');
  }

  numberFrom(min: number, max: number): number {
    const { value } = this;
    const fits = typeof value === 'number' && value >= min && value <= max;
    return fits ? value : this.refuse(`a number from ${min} to ${max}`);
  }

  wholeNumberFrom(min: number, max: number): number {
    const { value } = this;
    const fits = typeof value === 'number' && Number.isSafeInteger(value) && value >= min && value <= max;
    return fits ? value : this.refuse(`a whole number from ${min} to ${max}`);
  }

  #inner(value: unknown, path: string): JsonReader {
    return new JsonReader(value, this.#subject, this.#FileError, path);
  }
}

/** The maximum number of characters of an invalid value shown in a message. */
const shownMax = 60;
