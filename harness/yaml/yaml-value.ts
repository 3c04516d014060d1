import { readFileSync } from 'node:fs';
import { isMap, isNode, isScalar, isSeq } from 'yaml';
import {
  countIn,
  type DurationRange,
  decodedText,
  durationMs,
  type SizeRange,
  sizeBytes,
  suggestion,
  UsageError,
} from '#foundation';
import { startOf, YamlFile } from './yaml-file.ts';

/** The values of an object, by key. */
export type Fields = ReadonlyMap<string, YamlValue>;

/** A value in a YAML file. Errors include the file and the line. */
export class YamlValue {
  readonly #file: YamlFile;
  readonly #name: string;
  readonly #node: unknown;
  readonly #offset: number;

  private constructor(file: YamlFile, name: string, { node, offset }: Readonly<{ node: unknown; offset: number }>) {
    this.#file = file;
    this.#name = name;
    this.#node = file.resolved(node);
    this.#offset = offset;
  }

  /** The whole content of a file. @throws UsageError when it cannot be read, or is neither YAML nor JSON */
  static read(path: string): YamlValue {
    return YamlValue.parse(path, textIn(path));
  }

  /** The whole content of a file that has this text. @throws UsageError when it is neither YAML nor JSON */
  static parse(path: string, text: string): YamlValue {
    const file = new YamlFile(path, text);
    return new YamlValue(file, 'the file', { node: file.contents, offset: 0 });
  }

  /** The file and the line of this value, such as `my-kv.yaml:7`. */
  get place(): string {
    return this.#file.placeOf(this.#offset);
  }

  /** An error at the line of this value. */
  error(message: string): UsageError {
    return this.#file.error(this.#offset, message);
  }

  /** Reports a harmless mistake that an earlier release accepted, with its line. */
  warn(message: string): void {
    process.stderr.write(`${this.error(message).message}\n`);
  }

  get isList(): boolean {
    return isSeq(this.#node);
  }

  /** Whether nothing follows the key. */
  get isEmpty(): boolean {
    return !isNode(this.#node) || (isScalar(this.#node) && this.#node.value === null);
  }

  get isMap(): boolean {
    return isMap(this.#node);
  }

  /** The values of an object with any keys. @throws UsageError for anything else */
  entries(): Fields {
    const node = this.#node;
    if (!isMap(node)) throw this.error(`${this.#name} has to be lines of the form "key: value".`);
    return new Map(
      Array.from(this.#file.pairsOf(node), ([name, { key, value }]) => [
        name,
        new YamlValue(this.#file, name, { node: value, offset: startOf(key) ?? this.#offset }),
      ]),
    );
  }

  /**
   * The values of an object whose keys must be in `known`. As in Compose and GitLab files, a key that begins with `x-` or a dot may hold
   * an anchor for other keys; it is left out.
   * @throws UsageError with the nearest known key
   */
  fields(known: readonly string[]): Fields {
    const entries = new Map(this.entries());
    for (const [name, value] of entries) {
      if (known.includes(name)) continue;
      const hasAnchor = holdsAnchor(value.#node);
      if (!hasAnchor || !/^(x-|\.)/.test(name)) {
        const hint = hasAnchor ? ` If it only holds an anchor, name it "x-${name}".` : '';
        throw value.error(`unknown key "${name}"; ${suggestion(name, known)}${hint}`);
      }
      entries.delete(name);
    }
    return entries;
  }

  /** A string as it is written; numbers are read as strings too. @throws UsageError */
  text(): string {
    const node = this.#node;
    if (isScalar(node) && typeof node.value === 'string') return node.value.trim();
    if (isScalar(node) && node.value !== null && node.source !== undefined) return node.source;
    if (isSeq(node)) throw this.error(`"${this.#name}" takes one value, not a list.`);
    throw this.error(`"${this.#name}" must be a string.`);
  }

  /** A list of strings; a single string counts as a list of one. @throws UsageError */
  texts(): readonly string[] {
    const node = this.#node;
    if (!isSeq(node)) return [this.text()];
    return node.items.map((item) =>
      new YamlValue(this.#file, this.#name, { node: item, offset: startOf(item) ?? this.#offset }).text(),
    );
  }

  /** The items of a list. @throws UsageError for anything else */
  items(): readonly YamlValue[] {
    const node = this.#node;
    if (!isSeq(node)) throw this.error(`"${this.#name}" has to be a list: lines that begin with "- ".`);
    return node.items.map(
      (item) => new YamlValue(this.#file, this.#name, { node: item, offset: startOf(item) ?? this.#offset }),
    );
  }

  /** A list of texts, each one of `words`. @throws UsageError with the nearest valid word */
  textsAmong(words: readonly string[]): readonly string[] {
    const texts = this.texts();
    const unknown = texts.find((text) => !words.includes(text));
    if (unknown !== undefined)
      throw this.error(`${this.#name}: "${unknown}" is unknown; ${suggestion(unknown, words)}`);
    return texts;
  }

  /** @throws UsageError */
  oneOf<Word extends string>(words: readonly Word[]): Word {
    const text = this.text();
    const word = words.find((candidate) => candidate === text);
    if (word === undefined) throw this.error(`${this.#name}: "${text}" is unknown; ${suggestion(text, words)}`);
    return word;
  }

  /** A whole number, such as `3` or `10k`. @throws UsageError */
  wholeNumber(min: number, max: number): number {
    return this.#wholeNumberIn(this.text(), min, max);
  }

  /** @throws UsageError */
  wholeNumbers(min: number, max: number): readonly number[] {
    return this.texts().map((text) => this.#wholeNumberIn(text, min, max));
  }

  /** A duration such as `2m`, in milliseconds. @throws UsageError */
  durationMs(range?: DurationRange): number {
    const text = this.text();
    return this.located(() => durationMs(this.#name, text, range));
  }

  /** A size such as `500MB`, in bytes. @throws UsageError */
  sizeBytes(range?: SizeRange): number {
    const text = this.text();
    return this.located(() => sizeBytes(this.#name, text, range));
  }

  /** Calls `read`, and adds the file and the line of this value to its UsageError. */
  located<Value>(read: () => Value): Value {
    try {
      return read();
    } catch (error) {
      throw error instanceof UsageError ? this.error(error.message) : error;
    }
  }

  #wholeNumberIn(text: string, min: number, max: number): number {
    const number = countIn(text) ?? Number.NaN;
    if (Number.isInteger(number) && number >= min && number <= max) return number;
    throw this.error(`${this.#name} has to be a whole number from ${min} to ${max}, not "${text}".`);
  }
}

function textIn(path: string): string {
  try {
    return decodedText(readFileSync(path));
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : null;
    if (code === 'ENOENT') throw new UsageError(`${path}: there is no such file.`);
    if (code === 'EISDIR') throw new UsageError(`${path} is a folder; give a YAML file.`);
    throw new UsageError(`${path} cannot be read.`, { cause: error });
  }
}

function holdsAnchor(node: unknown): boolean {
  if (isNode(node) && 'anchor' in node && node.anchor !== undefined) return true;
  return isMap(node) && node.items.some(({ value }) => holdsAnchor(value));
}
