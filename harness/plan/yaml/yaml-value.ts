import { isMap, isNode, isScalar, isSeq } from 'yaml';
import { isObject, textIn, UsageError } from '#foundation';
import { checked } from './schema-problems.ts';
import type { Schema } from './schema-values.ts';
import { startOf, YamlFile } from './yaml-file.ts';

/** A value in a YAML file. Errors include the file and the line. */
export class YamlValue {
  readonly #file: YamlFile;
  readonly #node: unknown;
  readonly #offset: number;
  #defaults: YamlValue | null = null;

  private constructor(file: YamlFile, node: unknown, offset: number) {
    this.#file = file;
    this.#node = file.resolved(node);
    this.#offset = offset;
  }

  /** The whole content of a file. @throws UsageError when it cannot be read, or is neither YAML nor JSON */
  static read(path: string, text: string = textIn(path)): YamlValue {
    const file = new YamlFile(path, text);
    return new YamlValue(file, file.contents, 0);
  }

  /** The file and the line of this value, such as `my-kv.yaml:7`. */
  get place(): string {
    return this.#file.placeOf(this.#offset);
  }

  /** A string with the white space around it, which `parsed` removes; null for any other value. */
  get text(): string | null {
    return isScalar(this.#node) && typeof this.#node.value === 'string' ? this.#node.value : null;
  }

  /** Whether it is a map with this key, whose value is a map too. */
  hasMap(key: string): boolean {
    const value = this.at(key);
    return value !== this && isMap(value.#node);
  }

  /** This map, in which `at` finds the keys that it lacks in `defaults`. */
  over(defaults: YamlValue): YamlValue {
    const both = new YamlValue(this.#file, this.#node, this.#offset);
    both.#defaults = defaults;
    return both;
  }

  /** The value to which keys and indexes lead, or the last one on the way that the file has. */
  at(...[step, ...rest]: readonly PropertyKey[]): YamlValue {
    if (step === undefined) return this;
    const pair = isMap(this.#node) ? this.#file.pairsOf(this.#node).get(String(step)) : undefined;
    const item = isSeq(this.#node) ? this.#node.items[Number(step)] : undefined;
    const offset = startOf(pair?.key ?? item);
    if (offset === undefined && this.#defaults !== null) return this.#defaults.at(step, ...rest);
    return offset === undefined ? this : new YamlValue(this.#file, pair?.value ?? item, offset).at(...rest);
  }

  /**
   * The object that `schema` reads. As in Compose and GitLab files, a key that begins with `x-` or a dot may hold an anchor for other
   * keys; it is left out.
   * @throws UsageError for the first problem
   */
  parsed<Value>(schema: Schema<Value>): Value {
    const data = this.#file.plain(this.#node);
    if (!isObject(data)) throw this.error('the file has to be lines of the form "key: value".');
    const { value, problems } = checked(schema, data);
    if (value !== undefined) {
      this.#file.warnOfInvisible();
      return value;
    }
    const unknownKeys = problems.filter(({ code }) => code === 'unrecognized_keys');
    for (const { path, message } of unknownKeys.length > 0 ? unknownKeys : problems) {
      const place = this.at(...path);
      const key = String(path.at(-1));
      if (unknownKeys.length === 0 || !holdsAnchor(place.#node)) throw place.error(message);
      if (!/^(x-|\.)/.test(key)) throw place.error(`${message} If it only holds an anchor, name it "x-${key}".`);
      const owner = path.slice(0, -1).reduce<object>((outer, step) => Reflect.get(outer, step) as object, data);
      Reflect.deleteProperty(owner, key);
    }
    return this.parsed(schema); // the file keeps its plain data, now without these keys
  }

  /** An error at the line of this value. */
  error(message: string): UsageError {
    return this.#file.error(this.#offset, message);
  }
}

function holdsAnchor(node: unknown): boolean {
  if (isNode(node) && 'anchor' in node && node.anchor !== undefined) return true;
  return isMap(node) && node.items.some(({ value }) => holdsAnchor(value));
}
