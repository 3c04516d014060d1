import type { HistoryError } from '../history-error.ts';
import { malformed, type Position } from './position.ts';
import { type LineShortcut, takeMatches } from './read-lines.ts';
import { type TextOptions, textChunks } from './text-chunks.ts';

/** Limits the memory for one event, in characters. */
const formLengthMax = 2 ** 26;

const newline = 0x0a;
const restOfLine = /[ ,\r]*\n/y;

/** A parser throws this if the text that was read so far ends inside the form. */
export class TextEnds extends Error {}

/**
 * Reads forms from a file and keeps only a window of its text in memory. If the window ends inside a form, it grows and the
 * parser starts the form again. The window at least doubles each time, so all attempts together cost a constant factor.
 */
export class FormScanner {
  readonly file: string;
  readonly #chunks: AsyncGenerator<string>;
  #text = '';
  #at = 0;
  #line = 1;
  #column = 1;
  #isComplete = false;
  readonly #shortcut: LineShortcut | undefined;

  constructor(file: string, options: TextOptions = {}, shortcut?: LineShortcut) {
    this.#shortcut = shortcut;
    this.file = file;
    this.#chunks = textChunks(file, { ...options, mayBeCut: true });
  }

  /** Closes the file, even if it was not read to the end. */
  async close(): Promise<void> {
    await this.#chunks.return(undefined);
  }

  /**
   * Parses the next form. Null: the window ends inside the form; call `more` and try again. `parse` gets the text, the start of
   * the form, and whether the file ends with the text. It returns the form and its end, or throws `TextEnds`.
   * @throws HistoryError with line and column for a `MalformedForm`; EndOfFile if the file ends inside its last event
   */
  take<Form>(parse: (text: string, from: number, isComplete: boolean) => Parsed<Form>): Placed<Form> | null {
    try {
      const { form, start, end } = parse(this.#text, this.#at, this.#isComplete);
      this.#advance(start);
      const place = this.place;
      this.#advance(end);
      return { form, place };
    } catch (error) {
      if (error instanceof EndOfFile && isCutEvent(this.#text, this.#at)) throw error;
      if (error instanceof MalformedForm) throw this.malformed(error);
      if (error instanceof TextEnds) return null;
      throw error;
    }
  }

  /** The line with the form that was taken last, which began at `place`; null if the form has several lines, or the window lacks a part of the line. */
  lineOf({ line }: Position): string | null {
    const start = this.#at - this.#column + 1;
    const end = this.#text.indexOf('\n', this.#at);
    return line === this.#line && start >= 0 && end >= 0 ? this.#text.slice(start, end) : null;
  }

  /** If the current line is over, passes all following lines that the shortcut can read. */
  takeShortcut(): void {
    const shortcut = this.#shortcut;
    restOfLine.lastIndex = this.#at;
    if (shortcut === undefined || !restOfLine.test(this.#text)) return;
    const next = shortcut.match(restOfLine.lastIndex);
    if (next < 0) return;
    ({ from: this.#at, number: this.#line } = takeMatches(shortcut, next, this.#line));
    this.#line += 1;
    this.#column = 1;
  }

  /** Converts a `MalformedForm` to an error with its location in the file. */
  malformed({ at, expected, found }: MalformedForm): HistoryError {
    return malformed(this.#placeOf(at), expected, found);
  }

  get place(): Position {
    return { file: this.file, line: this.#line, column: this.#column };
  }

  /** Reads more text. @throws HistoryError if the incomplete form is too long */
  async more(): Promise<void> {
    const held = this.#text.slice(this.#at);
    if (held.length > formLengthMax) {
      throw malformed(this.place, `values of at most ${formLengthMax} characters`, held);
    }
    const pieces = [held];
    for (let length = 0; length <= held.length; ) {
      const { value, done } = await this.#chunks.next();
      if (done) {
        this.#isComplete = true;
        break;
      }
      pieces.push(value);
      length += value.length;
    }
    this.#text = pieces.join('');
    this.#at = 0;
    this.#shortcut?.load(this.#text);
  }

  #advance(to: number): void {
    const { line, column } = this.#placeOf(to);
    this.#line = line;
    this.#column = column;
    this.#at = to;
  }

  #placeOf(at: number): Position {
    let line = this.#line;
    let column = this.#column;
    let from = this.#at;
    // Avoid indexOf: with no newline nearby, it would scan the whole window again for every form.
    for (let index = from; index < at; index += 1) {
      if (this.#text.charCodeAt(index) !== newline) continue;
      line += 1;
      column = 1;
      from = index + 1;
    }
    column += Math.max(0, at - from);
    return { file: this.file, line, column };
  }
}

/** A form, with its start and end offsets in the parser's input. */
export type Parsed<Form> = Readonly<{ form: Form; start: number; end: number }>;

/** A form, with its start position in the file. */
export type Placed<Form> = Readonly<{ form: Form; place: Position }>;

/** A parser throws this if the text cannot become a valid form, whatever follows. */
export class MalformedForm extends Error {
  readonly at: number;
  readonly expected: string;
  readonly found: string;

  constructor(at: number, expected: string, found: string) {
    super(`expected ${expected}, found ${found}`);
    this.at = at;
    this.expected = expected;
    this.found = found;
  }
}

/** A form that is truncated by the end of the file. */
export class EndOfFile extends MalformedForm {
  constructor(at: number, expected: string) {
    super(at, expected, 'the end of the file');
  }
}

/** The field that occurs exactly once in each event. */
const oncePerEvent = /:type\b|"(?:type|action|[Cc]all)"/g;

/**
 * Whether the text from `at` on holds at most one event. If a bracket is missing in the middle of a file, the following
 * events look like part of one long form; such a file is malformed, not truncated.
 */
function isCutEvent(text: string, at: number): boolean {
  oncePerEvent.lastIndex = at;
  return !oncePerEvent.test(text) || !oncePerEvent.test(text);
}
