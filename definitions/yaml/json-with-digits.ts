import { exactNumber } from '#checker';

/** Node 20 does not give a reviver the digits of a number, so they are found in the text. */
const stringOrNumber = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
const mayBeRounded = /[\d.]{16}|\d[eE]/;

/** Parses JSON. A number that a double would round stays a text, as offsets, identifiers and hashes of 64 bits have to. @throws SyntaxError */
export function jsonWithDigits(text: string): unknown {
  return JSON.parse(mayBeRounded.test(text) ? text.replaceAll(stringOrNumber, quotedIfRounded) : text);
}

function quotedIfRounded(token: string): string {
  return token.startsWith('"') || typeof exactNumber(token) === 'number' ? token : `"${token}"`;
}
