import type { PastedRequest } from './curl-line.ts';
import { type Field, matched, partsOf, requestFields } from './request-fields.ts';

/** Browsers and clients set these, and they carry no secret. */
const plainHeader =
  /^(?:accept|content-type|user-agent|sec-(?:ch|fetch|gpc)|priority|cache-control|pragma|dnt|upgrade-)/;
const hexadecimal = /(?<![\da-z])(?=[a-f]*\d)(?=\d*[a-f])[\da-f]{10}|\d{16}|[\da-f]{8}(?:-[\da-f]{4}){3}-/i;
const syllable = /[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+/g;
const consonants = /[b-df-hj-np-tv-xz]{6}/i;
const hasDigitsInside = /[a-z]\d+[a-z]+\d+[a-z]/i;
const rareLetters = /(?:[jqxz][^jqxz]*){2}/i;
/** Licence keys and the passwords of apps, such as `7GK2M-QW9ZP-4HX8D`. */
const groups = /(?<![\da-z])(?:[\da-z]{4}(?:-[\da-z]{4}){2,}|[\da-z]{5}(?:-[\da-z]{5}){2,})(?![\da-z])/gi;
const dateOrEscape = /\d{4}-?\d\d-?\d\dT[\d:.]{4,15}Z?|%[\dA-F]{2}/gi;

/** The words of a request that look like tokens, whatever their names are. They may overlap, and the widest come first. */
export function randomValues(request: PastedRequest): readonly Field[] {
  const parts = Object.entries(partsOf(request)).filter(([part]) => !plainHeader.test(part));
  const boundary = /boundary="?-*([^";]+)/.exec(request.headers['content-type'] ?? '')?.[1] ?? '\0';
  return [
    // A password may have any sign, so a value without spaces is hidden as a whole.
    ...shownValues(request).filter(({ text }) => !/\s|:\/\/|\{(?:mark|id)\}/.test(text)),
    // These are the words of sentences and addresses, and the names of fields.
    ...parts.flatMap(([part, text]) => matched(text, /(?<!\\)(?<text>[\w+%~-]+)/dg, part)),
  ].filter(({ text }) => !text.includes(boundary) && looksRandom(text));
}

/** The values that a user has chosen: those of the body, the query, the path and the headers. */
export function shownValues(request: PastedRequest): readonly Field[] {
  const ofHeaders = Object.entries(request.headers).flatMap(([name, text]): Field[] =>
    plainHeader.test(name) ? [] : [{ part: name, from: 0, text, name, kind: 'text' }],
  );
  return [...requestFields(request), ...ofHeaders];
}

/** Random text changes between digits, capitals and small letters more often than names do, or it lacks vowels. */
function looksRandom(value: string): boolean {
  const text = value.replaceAll(dateOrEscape, ' ').replaceAll(groups, (key) => key.replaceAll('-', ''));
  const isRandom = (word: string): boolean => {
    const syllables = word.match(syllable) ?? [];
    const odd = syllables.filter((one) => one.length === 1 || !/[aeiouy]/i.test(one) || consonants.test(one));
    const isMixed = odd.length >= 3 && word.length / syllables.length <= 4;
    return (
      isMixed ||
      (word.length >= 15 && /^(?:[\da-z]+|[\dA-Z]+)$/.test(word) && rareLetters.test(word)) ||
      (word.length >= 12 && (consonants.test(word.replaceAll(/[A-Z](?=[a-z]{3})/g, ' ')) || hasDigitsInside.test(word)))
    );
  };
  return (
    hexadecimal.test(text) ||
    (text.match(/[\w+/-]{16,}/g) ?? []).some(isBase64) ||
    (text.match(/[\da-z!#$*^]{8,}/gi) ?? []).some(isRandom)
  );
}

/** Its signs would cut such a token into words that are too short to judge. */
function isBase64(word: string): boolean {
  return /\d/.test(word) && (word.match(/[a-z\d][A-Z]/g)?.length ?? 0) >= Math.max(3, word.length / 8);
}
