import type { Secrets } from './hidden-secrets.ts';
import { secretSpans } from './secret-spans.ts';

/** A longer line is passed on in pieces. */
const lineLengthMax = 2 ** 20;
/** A short secret is recognized by this much text around it. */
const contextLength = 128;
/** No form of a character is longer, not even an emoji in a URL. */
const formLengthMax = 12;

/** Holds back the last line of an output until it ends, so that no secret is split before it is hidden. Its memory is bounded. */
export class BegunLine {
  readonly #secrets: Secrets;
  readonly #lengthMax: number;
  #text = '';

  constructor(secrets: Secrets) {
    this.#secrets = secrets;
    this.#lengthMax = Math.max(lineLengthMax, 4 * reachOf(secrets));
  }

  /** Returns what can be hidden now: whole lines, or the next piece of a very long one. */
  add(more: string): string {
    const lineEnd = more.lastIndexOf('\n') + 1;
    const text = this.#text + more;
    let end = lineEnd === 0 ? 0 : this.#text.length + lineEnd;
    if (text.length - end > this.#lengthMax) end = endOutsideSecrets(text, this.#secrets);
    this.#text = end === 0 ? text : text.slice(end);
    return end === 0 ? '' : text.slice(0, end);
  }

  /** Returns the rest, which nobody will finish. */
  end(): string {
    const text = this.#text;
    this.#text = '';
    return text;
  }
}

/** A place near the end of a very long line at which a cut leaves no secret readable, whatever follows. */
export function endOutsideSecrets(text: string, secrets: Secrets): number {
  const reach = Math.min(reachOf(secrets), Math.floor(text.length / 4));
  const start = text.length - 3 * reach;
  const wanted = 2 * reach;
  const near = secretSpans(text.slice(start), secrets).find(
    ({ from, to }) => from - contextLength < wanted && wanted < to,
  );
  const end = start + (near?.to ?? wanted);
  // Half a character cannot be written.
  return /[\uDC00-\uDFFF]/.test(text.charAt(end)) ? end + 1 : end;
}

/** The length of the longest text that one secret and its surroundings can take. */
function reachOf(secrets: Secrets): number {
  const lengths = Object.values(secrets).map((secret) => (typeof secret === 'string' ? secret : secret.value).length);
  return 2 * contextLength + formLengthMax * Math.max(0, ...lengths);
}
