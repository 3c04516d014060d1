import { printed } from '../formats/printed.ts';
import type { OpType } from '../op.ts';
import { plainWord } from './field-roles.ts';
import { type Entry, isEmpty, isRecord } from './record-fields.ts';

/**
 * What one field says about an operation. `not-ok`: `fail` or `info`, as with most errors. `missing`: the key was not found.
 * `nothing`: for example an empty error. `unknown`: the word is not known.
 */
export type Said = OpType | 'not-ok' | 'missing' | 'nothing' | 'unknown';

const words: Readonly<Record<Exclude<Said, 'unknown'>, string>> = {
  invoke: 'invoke invoked invocation call start started begin request req',
  ok: 'ok okay success succeeded successful committed acked ack acknowledged applied true 200 201 204',
  fail: 'fail failed failure aborted abort rejected refused denied rolledback conflict mismatch casmismatch casfailed',
  info: 'info unknown maybe pending indeterminate ambiguous uncertain crash crashed lost inflight noresponse eof 202 408 504',
  'not-ok': 'false error err exception ko nok notok cancelled canceled unavailable notleader wrongleader',
  missing: 'notfound nokey nosuchkey keynotfound 404',
  nothing:
    'return returned ret response resp reply end finish finished complete completed completion done none nil null leader follower',
};

const meanings: ReadonlyMap<string, Said> = new Map(
  Object.entries(words).flatMap(([said, list]) => list.split(' ').map((word): [string, Said] => [word, said as Said])),
);

const lostAnswer =
  /timeout|timedout|deadline|connectionreset|connectionlost|brokenpipe|indeterminate|ambiguous|outcomeunknown|unknownoutcome/;
const failure = /fail|abort|reject|refus/;
const cachedMax = 1024;

/** The meanings of outcome words: those that the user gave, and the usual ones. */
export class OutcomeWords {
  readonly #given: ReadonlyMap<string, OpType>;
  readonly #cache = new Map<unknown, Said>();

  constructor(given: Readonly<Record<string, OpType>> = {}) {
    this.#given = new Map(Object.entries(given).map(([word, type]) => [word.toLowerCase(), type]));
  }

  /** The outcome that the user gave to this word. */
  given(word: unknown): OpType | undefined {
    return this.#given.size === 0 ? undefined : this.#given.get(wordOf(word).toLowerCase());
  }

  /** The meaning of the value of a field such as `status`, also if it is a message. */
  ofStatus(value: unknown): Said {
    let said = this.#cache.get(value);
    if (said === undefined) {
      said = isEmpty(value) ? 'nothing' : (this.given(value) ?? usualMeaning(wordOf(value)));
      if (this.#cache.size < cachedMax && typeof value !== 'object') this.#cache.set(value, said);
    }
    return said;
  }

  /** The meaning of a text that may also be a value or a comment: only a word by itself has one. */
  ofText(value: unknown): Said {
    if (typeof value !== 'string' || value.length > 24 || /^\d*$/.test(value)) return this.given(value) ?? 'unknown';
    const said = this.given(value) ?? exactMeaning(value) ?? 'unknown';
    return said === 'nothing' || said === 'invoke' ? 'unknown' : said;
  }

  /** The meaning of a field with a sign's role; null if its value is of another kind, like the 500 of `timeout: 500`. */
  ofSign({ field: { role, path }, value }: Entry): Said | null {
    if (isEmpty(value)) return 'nothing';
    if (role === 'error') return this.#ofError(value);
    // Rust prints a result as `{"Ok": 1}`.
    const isResult = path.endsWith('.Ok');
    const flag = role === 'succeeded' && !isResult && (value === 0 || value === 1) ? value === 1 : flagOf(value);
    if (role === 'failed') return flag === null ? null : flag ? (this.given(value) ?? 'not-ok') : 'nothing';
    if (role === 'lost') return flag === null ? null : flag ? 'info' : 'nothing';
    if (role === 'answered') return flag === null ? null : flag ? 'nothing' : 'info';
    if (role !== 'succeeded') return this.ofStatus(value);
    if (flag !== null) return this.given(value) ?? (flag ? 'ok' : 'not-ok');
    const said = this.ofText(value);
    return said === 'unknown' ? null : said;
  }

  /** An error by itself never proves that an operation had no effect. */
  #ofError(value: unknown): Said {
    const isUnset = (part: unknown): boolean => isEmpty(part) || part === false || part === 0;
    // `{}` is an error: JavaScript and Go print their errors like that.
    const parts = isRecord(value) ? Object.values(value) : [value];
    if (parts.length > 0 && parts.every(isUnset)) return 'nothing';
    const given = this.given(value);
    if (given !== undefined) return given;
    const said = value === true ? 'not-ok' : this.ofStatus(value);
    if (said === 'ok' || (said === 'nothing' && /^<?n/i.test(wordOf(value)))) return 'nothing';
    return said === 'info' || said === 'missing' ? said : 'not-ok';
  }
}

/** A value as the word that `outcomes` names it by. */
export function wordOf(value: unknown): string {
  return typeof value === 'string' ? value.trim().replace(/^:/, '') : printed(value);
}

function usualMeaning(word: string): Said {
  const exact = exactMeaning(word);
  if (exact !== undefined) return exact;
  const plain = plainWord(word);
  if (lostAnswer.test(plain)) return failure.test(plain) ? 'not-ok' : 'info';
  return /^[45]\d\d$/.test(word) || /^(?:err|fail)/.test(plain) ? 'not-ok' : 'unknown';
}

/** `ErrMaybe` and `STATUS_OK` are the words `maybe` and `ok`. */
function exactMeaning(word: string): Said | undefined {
  if (/^[!~-]/.test(word)) return undefined;
  const plain = plainWord(word);
  const bare = plain.replace(/^(?:status|error|err)(?=.)/, '');
  const said = meanings.get(plain) ?? (bare === 'timeout' || bare === 'timedout' ? 'info' : undefined);
  if (said !== undefined) return said;
  const ofBare = meanings.get(bare);
  // `ErrUnknown` and `ErrFailed` are names for any error.
  return plain.startsWith('err') && (ofBare === 'fail' || bare === 'unknown') ? 'not-ok' : ofBare;
}

function flagOf(value: unknown): boolean | null {
  if (typeof value === 'boolean') return value;
  if (typeof value !== 'string') return null;
  return /^(?:true|yes)$/i.test(value) ? true : /^(?:false|no)$/i.test(value) ? false : null;
}

/** Whether the answer to a write tells nothing but that it was performed: a flag, an empty value, or a word such as `OK` or `done`. */
export function isAcknowledgement(answer: unknown): boolean {
  if (isEmpty(answer) || typeof answer === 'boolean') return true;
  if (isRecord(answer)) return Object.values(answer).every(isAcknowledgement);
  const said = typeof answer === 'string' ? exactMeaning(answer) : undefined;
  return said === 'ok' || said === 'nothing';
}
