import { sharedPair } from './shared-pair.ts';

/** Deeper lists are left to the full parser. A transaction that reads a list has three levels. */
const depthMax = 4;
/** Whole numbers of this length are exact. */
const digitsMax = 15;
/** V8 makes a substring of this length a view, which would keep the whole text in memory. */
const viewLengthMin = 13;

/** An ASCII text as words of four bytes. `mask` selects the bytes of the last word that belong to it. */
export type FixedText = Readonly<{ length: number; words: readonly number[]; mask: number }>;

/** `text` must be ASCII, not empty, and without the character 0. */
export function fixedText(text: string): FixedText {
  const { length } = text;
  const bytes = Buffer.from(`${text}\0\0\0`);
  const words = Array.from({ length: Math.ceil(length / 4) }, (_, word) => bytes.readInt32LE(4 * word));
  return { length, words, mask: (-1 >>> (8 * (4 * words.length - length))) | 0 };
}

/** The notations that have one event on each line. */
export type LineSyntax = 'json' | 'edn';

/**
 * Reads the most common values from the middle of a text: null, booleans, short whole numbers, strings without escapes, EDN's keywords, and
 * lists of these. It never throws: for anything else it returns undefined, and the caller uses a full parser. The caller must check
 * what follows a value, because `1.5` begins with the value `1`.
 */
export class PlainScanner {
  /** The position of the next character. */
  at = 0;
  #text = '';
  /** One byte for each character of the text, then a word of zeros, which ends every scan. Bytes are read several times faster than characters. */
  #bytes = Buffer.alloc(4);
  #view: DataView = new DataView(this.#bytes.buffer);
  /** The elements of unfinished lists. Lists are cut from here, because one that grows by `push` has room for 17 elements. */
  readonly #elements: unknown[] = [null];

  readonly #isEdn: boolean;

  constructor(syntax: LineSyntax) {
    this.#isEdn = syntax === 'edn';
  }

  /** Begins to read `text`. */
  load(text: string): void {
    if (text.length + 4 > this.#bytes.length) {
      this.#bytes = Buffer.alloc(text.length + 4);
      this.#view = new DataView(this.#bytes.buffer);
    }
    const isAscii = Buffer.byteLength(text) === text.length;
    this.#bytes.write(isAscii ? text : text.replaceAll(/[\u0080-\uffff]/g, '\u0080'), 'latin1');
    this.#view.setInt32(text.length, 0);
    this.#text = text;
    this.at = 0;
  }

  /** Passes `fixed`, if it comes next. */
  skip({ length, words, mask }: FixedText): boolean {
    const { at } = this;
    const view = this.#view;
    const last = words.length - 1;
    for (let word = 0; word < last; word += 1) if (view.getInt32(at + 4 * word, true) !== words[word]) return false;
    if ((view.getInt32(at + 4 * last, true) & mask) !== words[last]) return false;
    this.at = at + length;
    return true;
  }

  value(): unknown {
    return this.#value(0, 0);
  }

  /** A number without sign and exponent, rounded to a double. */
  roundedNumber(): number | undefined {
    const { at } = this;
    const whole = this.#digits();
    if (whole !== undefined && this.#bytes[this.at] !== point) return whole;
    decimal.lastIndex = at;
    if (!decimal.test(this.#text)) return undefined;
    this.at = decimal.lastIndex;
    return Number(this.#text.slice(at, this.at));
  }

  /** `used`: the number of `#elements` that belong to outer lists. */
  #value(depth: number, used: number): unknown {
    const code = this.#bytes[this.at] ?? 0;
    if (code >= zero && code <= nine) return this.#digits();
    if (code === quote) return this.#string();
    if (code === openBracket) return depth < depthMax ? this.#list(depth + 1, used) : undefined;
    if (code === minus) {
      this.at += 1;
      const size = this.#digits();
      return size === undefined || size === 0 ? undefined : -size;
    }
    if (code === colon && this.#isEdn) return this.#keyword();
    if (this.skip(this.#isEdn ? nilText : nullText)) return null;
    if (this.skip(trueText)) return true;
    return this.skip(falseText) ? false : undefined;
  }

  #skipCode(code: number): boolean {
    if (this.#bytes[this.at] !== code) return false;
    this.at += 1;
    return true;
  }

  #digits(): number | undefined {
    const bytes = this.#bytes;
    const start = this.at;
    let number = 0;
    let at = start;
    for (let code = bytes[at] ?? 0; code >= zero && code <= nine; code = bytes[++at] ?? 0) {
      number = 10 * number + (code - zero);
    }
    const length = at - start;
    if (length === 0 || length > digitsMax || (length > 1 && bytes[start] === zero)) return undefined;
    this.at = at;
    return number;
  }

  #string(): unknown {
    const bytes = this.#bytes;
    const start = this.at + 1;
    let end = start;
    for (let code = bytes[end] ?? 0; code !== quote; code = bytes[++end] ?? 0) {
      if (code < space || code === backslash) return undefined;
    }
    this.at = end + 1;
    return end - start < viewLengthMin
      ? this.#text.slice(start, end)
      : JSON.parse(this.#text.slice(start - 1, end + 1));
  }

  #keyword(): string | undefined {
    const start = this.at + 1;
    let end = start;
    while (isInKeyword[this.#bytes[end] ?? 0] === 1) end += 1;
    if (end === start || end - start >= viewLengthMin) return undefined;
    this.at = end;
    return this.#text.slice(start, end);
  }

  #list(depth: number, used: number): readonly unknown[] | undefined {
    const elements = this.#elements;
    this.at += 1;
    if (this.#skipCode(closeBracket)) return [];
    for (let end = used; ; this.#skipCode(space)) {
      const element = this.#value(depth, end);
      if (element === undefined) return undefined;
      elements[end++] = element;
      if (this.#skipCode(closeBracket))
        return end === used + 2 ? sharedPair(elements[used], element) : elements.slice(used, end);
      if (!this.#skipCode(comma) && !(this.#isEdn && this.#skipCode(space))) return undefined;
    }
  }
}

const decimal = /(?:0|[1-9]\d{0,19})(?:\.\d{1,20})?/y;
const nullText = fixedText('null');
const nilText = fixedText('nil');
const isInKeyword = Uint8Array.from({ length: 256 }, (_, code) => Number(/[\w-]/.test(String.fromCharCode(code))));
const trueText = fixedText('true');
const falseText = fixedText('false');
const space = 0x20;
const quote = 0x22;
const comma = 0x2c;
const minus = 0x2d;
const point = 0x2e;
const zero = 0x30;
const nine = 0x39;
const colon = 0x3a;
const openBracket = 0x5b;
const backslash = 0x5c;
const closeBracket = 0x5d;
