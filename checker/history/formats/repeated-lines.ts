import type { Field } from '../fields/record-fields.ts';
import type { PlainEvent, PlainValues } from './event-records.ts';
import { linePattern, type PatternStep } from './line-pattern.ts';
import { type LineSyntax, PlainScanner } from './plain-scanner.ts';
import { atPosition } from './position.ts';
import type { LineShortcut } from './read-lines.ts';
import type { RecordReader } from './record-reader.ts';

/** These bound the time that is lost on a file whose lines do not repeat. */
const examplesPerText = 32;
const branchesMax = 16;

/**
 * The fast way to read lines of JSON or EDN. Nearly every line of a long history repeats an earlier one, with another process, key, value and
 * time. Such a line needs no parser, and the meaning of its fields is known. This class never refuses a line: it leaves whatever is
 * new or unusual to the general reader, and learns patterns only from lines that the general reader has accepted.
 */
export class RepeatedLines {
  readonly #records: RecordReader;
  readonly #syntax: LineSyntax;
  readonly #scanner: PlainScanner;
  readonly #first: PatternStep[] = [];
  #examplesLeft = 0;
  /** The content of the line that matched last. */
  #event: PlainEvent | null = null;
  readonly #values: PlainValues = { process: null, key: null, value: null, timeNs: null, node: null, others: null };
  /** Its field `index`, if it has one. */
  index: unknown;

  constructor(records: RecordReader, syntax: LineSyntax) {
    this.#syntax = syntax;
    this.#scanner = new PlainScanner(syntax);
    this.#records = records;
  }

  /** False once the current text has had its examples. */
  get isLearning(): boolean {
    return this.#examplesLeft > 0;
  }

  /** Reads the lines of `file` that have a known pattern. `check` gets the number of each line before it is added. */
  shortcut(file: string, check?: (line: number) => void): LineShortcut {
    return {
      load: (text) => this.#load(text),
      match: (from) => this.#match(from),
      take: (line) => {
        check?.(line);
        try {
          this.add();
        } catch (error) {
          throw atPosition({ file, line, column: 1 }, error);
        }
      },
    };
  }

  /** Learns the pattern of a line that the general reader has read as `event`. */
  learn(line: string, event: PlainEvent): void {
    if (!this.isLearning) return;
    this.#examplesLeft -= 1;
    let branches = this.#first;
    for (const step of linePattern(line, this.#syntax, event, (name) => this.#records.fieldNamed(name)) ?? []) {
      const known = branches.find(({ text }) => text === step.text);
      if (known === undefined && branches.length === branchesMax) return;
      if (known === undefined) branches.push(step);
      branches = (known ?? step).next;
    }
  }

  #load(text: string): void {
    this.#scanner.load(text);
    this.#examplesLeft = examplesPerText;
  }

  /** Reads the line at `from`, if it has a known pattern. Returns the position of the next line, or -1. */
  #match(from: number): number {
    const scanner = this.#scanner;
    const values = this.#values;
    scanner.at = from;
    values.process = values.key = values.value = values.timeNs = values.node = values.others = null;
    this.index = undefined;
    for (let step = this.#pass(this.#first); step !== null; step = this.#pass(step.next)) {
      const { field, event } = step;
      if (event !== null) {
        this.#event = event;
        return scanner.at;
      }
      if (field !== null && !this.#read(field)) break;
    }
    return -1;
  }

  /** Adds the line that matched last to the table. @throws HistoryError without a location */
  add(): void {
    if (this.#event !== null) this.#records.repeat(this.#event, this.#values);
  }

  #pass(branches: readonly PatternStep[]): PatternStep | null {
    for (let branch = 0; branch < branches.length; branch += 1) {
      const step = branches[branch];
      if (step !== undefined && this.#scanner.skip(step.fixed)) return step;
    }
    return null;
  }

  /** Returns false for a value that the general reader may refuse, or that may change the meaning of the event. */
  #read(field: Field): boolean {
    const values = this.#values;
    const { role } = field;
    if (role === 'time') {
      const time = this.#scanner.roundedNumber();
      if (time === undefined || field.path === 'index') return false;
      values.timeNs = time * (field.unitNs ?? 1);
      return true;
    }
    const value = this.#scanner.value();
    if (value === undefined) return false;
    if (field.path === 'index') this.index = value;
    if (role === 'value') {
      values.value = value;
      return value !== false;
    }
    if (role === 'process' || role === 'key') {
      if (typeof value !== 'number' && typeof value !== 'string' && value !== null) return false;
      if (role === 'key') values.key = value;
      else values.process = value;
      return typeof value !== 'string' || !value.endsWith('nemesis');
    }
    if (role === 'node') values.node = typeof value === 'string' ? value : null;
    else if (role !== 'harmless') (values.others ??= []).push({ field, value });
    return true;
  }
}
