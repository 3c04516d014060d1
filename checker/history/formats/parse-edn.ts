import { InexactNumber } from '../inexact-number.ts';
import { exactNumber } from './exact-number.ts';
import { EndOfFile, MalformedForm, type Parsed, TextEnds } from './form-scanner.ts';
import { printed } from './printed.ts';
import { sharedPair } from './shared-pair.ts';

const depthMax = 100;
const denseKeysMax = 8;

/**
 * Parses the first EDN form at or after `from` into JSON values. nil becomes null. Keywords, symbols and characters
 * become strings without their prefixes. Vectors, lists and sets become arrays. Maps become objects with string keys
 * (other keys are printed). Tags are dropped. Integers beyond 2^53 - 1 become bigint; numbers that would be rounded,
 * ratios and unreadable objects become `InexactNumber`. This covers what Clojure prints in histories. Existing EDN
 * packages round numbers and do not report locations.
 * @throws TextEnds when the text ends inside the form and more may come, MalformedForm when it is not EDN
 */
export function parseEdn(text: string, from: number, isComplete: boolean): Parsed<unknown> {
  const parser = new EdnParser(text, from, isComplete);
  parser.skipSpace();
  const start = parser.at;
  return { form: parser.form(), start, end: parser.at };
}

/** The start of the first form at or after `from`, skipping whitespace, comments and discarded forms; -1 if there is none. */
export function startOfForm(text: string, from: number, isComplete: boolean): number {
  const parser = new EdnParser(text, from, isComplete);
  parser.skipSpace();
  return parser.at < text.length ? parser.at : -1;
}

const closers: Readonly<Record<string, string>> = { '[': ']', '(': ')', '{': '}' };
const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', b: '\b', f: '\f', '"': '"', '\\': '\\' };
const namedCharacters: Readonly<Record<string, string>> = { newline: '\n', space: ' ', tab: '\t', return: '\r' };
const beginsNumber = /^[+-]?\d/;
/** Integers short enough to be exact, which is the common case. */
const shortInteger = /^-?(?:0|[1-9]\d{0,14})$/;
const hexadecimal = /^[+-]?0[xX][\da-fA-F]+N?$/;
/** A leading zero is not valid EDN, and some readers would take it as octal. */
const number = /^[+-]?(?:0|[1-9]\d*)(?:\.\d*)?(?:[eE][+-]?\d+)?$/;

class EdnParser {
  readonly #text: string;
  readonly #isComplete: boolean;
  at: number;

  constructor(text: string, from: number, isComplete: boolean) {
    this.#text = text;
    this.at = from;
    this.#isComplete = isComplete;
  }

  form(): unknown {
    this.#depth += 1;
    if (this.#depth > depthMax) throw new MalformedForm(this.at, `at most ${depthMax} levels of nesting`, 'one more');
    this.skipSpace(); // counts towards the depth, because it may parse a discarded form
    const form = this.#bareForm();
    this.#depth -= 1;
    return form;
  }
  /** The number of open forms, including discarded ones. */
  #depth = 0;

  #bareForm(): unknown {
    const first = this.#text[this.at];
    switch (first) {
      case undefined:
        throw this.#ended('a value');
      case '[':
      case '(':
        return this.#sequence(first);
      case '{':
        return this.#map();
      case ':':
        return this.#keyword();
      case '"':
        return this.#string();
      case '\\':
        return this.#character();
      case '#':
        return this.#dispatched();
      case ']':
      case ')':
      case '}':
        throw new MalformedForm(this.at, 'a value', first);
      default:
        return this.#smallNumber() ?? this.#atom();
    }
  }

  skipSpace(): void {
    for (;;) {
      const code = this.#text.charCodeAt(this.at);
      if (isSpace(code)) this.at += 1;
      else if (code === semicolon) this.#skipComment();
      else if (code === hash && this.#next() === '_') this.#discard();
      else return;
    }
  }

  #skipComment(): void {
    const end = this.#text.indexOf('\n', this.at);
    if (end < 0 && !this.#isComplete) throw new TextEnds();
    this.at = end < 0 ? this.#text.length : end + 1;
  }

  /** Skips a discarded form, `#_ form`. */
  #discard(): void {
    this.at += 2;
    this.form();
  }

  #sequence(opener: string): readonly unknown[] {
    const closer = closers[opener] ?? ']';
    const elements: unknown[] = [];
    this.at += 1;
    while (!this.#closes(closer)) elements.push(this.form());
    if (elements.length === 2) return sharedPair(elements[0], elements[1]);
    return elements.slice(); // a grown array has capacity 17, which doubles the memory for a million pairs
  }

  #map(): Record<string, unknown> {
    const map: Record<string, unknown> = {};
    this.at += 1;
    while (!this.#closes('}')) {
      const keyAt = this.at;
      const key = this.form();
      if (this.#closes('}')) throw new MalformedForm(keyAt, 'a value for each key of a map', 'the end of the map');
      const name = typeof key === 'string' || typeof key === 'number' ? String(key) : printed(key);
      if (Object.hasOwn(map, name)) throw new MalformedForm(keyAt, 'each key of a map once', `${name} again`);
      const value = this.form();
      // An assignment to the key 900 would make room for all numbers below it.
      if (name === '__proto__' || (typeof key === 'number' && key >= denseKeysMax))
        Object.defineProperty(map, name, { value, enumerable: true });
      else map[name] = value;
    }
    return map;
  }

  /** Consumes the closing bracket if it comes next. */
  #closes(closer: string): boolean {
    this.skipSpace();
    const character = this.#text[this.at];
    if (character === undefined) throw this.#ended(`"${closer}"`);
    if (character === closer) this.at += 1;
    else if (character === ']' || character === ')' || character === '}') {
      throw new MalformedForm(this.at, `"${closer}"`, `"${character}"`);
    }
    return character === closer;
  }

  #string(): string {
    const start = this.at;
    const parts: string[] = [];
    let from = start + 1;
    for (let at = from; ; at += 1) {
      const character = this.#text[at];
      if (character === undefined) throw this.#ended('the end of a string');
      if (character === '"') {
        parts.push(this.#text.slice(from, at));
        this.at = at + 1;
        return detached(parts.join(''));
      }
      if (character !== '\\') continue;
      parts.push(this.#text.slice(from, at));
      const escaped = this.#text[at + 1];
      if (escaped === undefined) throw this.#ended('the end of a string');
      if (escaped === 'u') {
        parts.push(this.#codeUnit(at + 2));
        at += 5;
      } else {
        const plain = escapes[escaped];
        if (plain === undefined) throw new MalformedForm(at, 'an escape such as \\n', `\\${escaped}`);
        parts.push(plain);
        at += 1;
      }
      from = at + 1;
    }
  }

  #codeUnit(at: number): string {
    const digits = this.#text.slice(at, at + 4);
    if (digits.length < 4 && !this.#isComplete) throw new TextEnds();
    if (!/^[\da-fA-F]{4}$/.test(digits)) throw new MalformedForm(at, 'four hexadecimal digits', digits);
    return String.fromCharCode(Number.parseInt(digits, 16));
  }

  #character(): string {
    const start = this.at;
    if (this.#next() === undefined) throw this.#ended('a character');
    this.at += 2; // the character itself may be a bracket
    const name = this.#text.slice(start + 1, start + 2) + this.#word();
    if (name.length === 1) return name;
    if (/^u[\da-fA-F]{4}$/.test(name)) return String.fromCharCode(Number.parseInt(name.slice(1), 16));
    const named = namedCharacters[name];
    if (named === undefined) throw new MalformedForm(start, 'a character such as \\a or \\newline', `\\${name}`);
    return named;
  }

  /** `#{…}` is a set; `#tag form` is the form, whatever its tag means elsewhere. */
  #dispatched(): unknown {
    const start = this.at;
    const next = this.#next();
    if (next === undefined) throw this.#ended('a set or a tag');
    this.at += 1;
    if (next === '{') return this.#sequence('{');
    if (next === '"') return this.#string(); // a regular expression
    if (next === '#') return new InexactNumber(`#${this.#word()}`); // ##Inf, ##-Inf, ##NaN
    if (next === '<') return this.#unreadable(start);
    const tag = this.#word();
    if (!/^:?[A-Za-z]/.test(tag)) throw new MalformedForm(start, 'a set or a tag', `#${tag}`);
    return this.form();
  }

  /** `#<Object java.lang.Object@1f>`, as Clojure before 1.7 prints objects. */
  #unreadable(start: number): InexactNumber {
    const end = />(?=[\s,)\]}]|$)/g;
    end.lastIndex = start;
    const found = end.exec(this.#text);
    if (found === null || (!this.#isComplete && end.lastIndex === this.#text.length)) throw this.#ended('">"');
    this.at = end.lastIndex;
    return new InexactNumber(this.#text.slice(start, this.at));
  }

  /** Most forms of a long history are such numbers, which need no substring. Null: another form comes next. */
  #smallNumber(): number | null {
    const text = this.#text;
    const start = this.at;
    let value = 0;
    let end = start;
    let code = text.charCodeAt(end);
    for (; code >= zero && code <= zero + 9; code = text.charCodeAt(++end)) value = 10 * value + (code - zero);
    const digits = end - start;
    if (digits === 0 || digits > 15 || (digits > 1 && text[start] === '0') || !endsWord(code)) return null;
    this.at = end;
    return value;
  }

  #keyword(): string {
    const text = this.#text;
    const start = this.at + 1;
    let end = start;
    let slot = 0;
    for (; end < text.length && !endsWord(text.charCodeAt(end)); end += 1)
      slot = (31 * slot + text.charCodeAt(end)) & (keywords.length - 1);
    if (end === text.length && !this.#isComplete) throw new TextEnds();
    if (end === start) throw new MalformedForm(this.at, 'the name of a keyword', ':');
    this.at = end;
    const known = keywords[slot] ?? '';
    let same = 0;
    while (same < known.length && known.charCodeAt(same) === text.charCodeAt(start + same)) same += 1;
    return same === known.length && same === end - start ? known : (keywords[slot] = detached(text.slice(start, end)));
  }

  #atom(): unknown {
    const word = this.#word();
    if (word === 'nil') return null;
    if (word === 'true' || word === 'false') return word === 'true';
    return beginsNumber.test(word) ? numberOf(word) : detached(word);
  }

  /** Reads up to the next whitespace or bracket. */
  #word(): string {
    let end = this.at;
    while (end < this.#text.length && !endsWord(this.#text.charCodeAt(end))) end += 1;
    if (end === this.#text.length && !this.#isComplete) throw new TextEnds();
    const word = this.#text.slice(this.at, end);
    this.at = end;
    return word;
  }

  #next(): string | undefined {
    const next = this.#text[this.at + 1];
    if (next === undefined && !this.#isComplete) throw new TextEnds();
    return next;
  }

  #ended(expected: string): Error {
    return this.#isComplete ? new EndOfFile(this.#text.length, expected) : new TextEnds();
  }
}

/** Long histories repeat a few keywords. These are the names of the recent ones, by a hash. */
const keywords = Array.from({ length: 1024 }, () => '');

function numberOf(word: string): number | bigint | InexactNumber {
  if (shortInteger.test(word)) return Number(word);
  if (hexadecimal.test(word)) return fromHexadecimal(word);
  const digits = /[NM]$/.test(word) ? word.slice(0, -1) : word; // the suffixes for arbitrary precision
  return (number.test(digits) ? exactNumber(digits) : null) ?? new InexactNumber(word);
}

function fromHexadecimal(word: string): number | bigint {
  const value = BigInt(word.replace(/^[+-]/, '').replace(/N$/, '')) * (word.startsWith('-') ? -1n : 1n);
  return Number.isSafeInteger(Number(value)) ? Number(value) : value;
}

const zero = 0x30;
const comma = 0x2c;
const semicolon = 0x3b;
const hash = 0x23;

/** These two functions run for every character, so they compare codes. Non-ASCII whitespace is left to `\s`. */
function isSpace(code: number): boolean {
  return code <= 0x7f
    ? code === 0x20 || code === comma || (code >= 0x09 && code <= 0x0d)
    : /\s/.test(String.fromCharCode(code));
}

function endsWord(code: number): boolean {
  return code <= 0x7f ? endsWordInAscii[code] === 1 : isSpace(code);
}
const endsWordInAscii: Uint8Array = Uint8Array.from({ length: 0x80 }, (_, code) =>
  isSpace(code) || ';()[]{}"'.includes(String.fromCharCode(code)) ? 1 : 0,
);

/**
 * Copies a substring, which would otherwise keep the whole source text in memory. V8 copies substrings of up to 12
 * characters anyway.
 */
function detached(piece: string): string {
  return piece.length <= 12 ? piece : Buffer.from(piece, 'utf16le').toString('utf16le');
}
