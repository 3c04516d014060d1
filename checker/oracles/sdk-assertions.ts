import { isObject, jsonOrNull } from '#foundation';
import type { SeenAssertion } from './oracle.ts';

/** `unclear`: the text of each record that is torn, or has a form that we do not know. */
export type SdkRecords = Readonly<{ assertions: readonly SeenAssertion[]; unclear: readonly string[] }>;

/** The SDK for Go fails this assertion about itself when it is built without cgo, which only matters on the vendor's platform. */
const aboutTheSdk = 'Go application under test compiled with CGO enabled';
/** Other keys name a program's own events, unless they look like the vendor's or like a part of an assertion. */
const unknownKey = /^(?:antithesis_(?!(?:sdk|setup|guidance)$)|assert_type$)/;
const recordStart = /\{\s*"antithesis_\w+"\s*:/;
const jsonString = String.raw`"[^"\\]*(?:\\.[^"\\]*)*"`;
const stringOrBrace = new RegExp(`${jsonString}|[{}]`, 'gs');
const stringOrFloat = new RegExp(`${jsonString}|-?(?:nan|inf(?:inity)?)`, 'gis');

/** The assertions in text that Antithesis SDKs or scripts have written. A record may share its line with others, or have several. */
export function sdkAssertions(text: string, node: string): SdkRecords {
  const assertions: SeenAssertion[] = [];
  const unclear: string[] = [];
  for (const [written, event] of eventsIn(text)) {
    const { antithesis_assert: record, ...others } = event ?? {};
    const seen = assertionOf(record, node);
    if (seen !== null && seen.message !== aboutTheSdk) assertions.push(seen);
    const isUnclear = event === null || (record !== undefined && seen === null);
    if (isUnclear || Object.keys(others).some((key) => unknownKey.test(key))) unclear.push(written);
  }
  return { assertions, unclear };
}

/** Each JSON object with its text. Text that is none comes with null, and reaches to the next record of an SDK. */
function* eventsIn(text: string): Generator<readonly [string, Readonly<Record<string, unknown>> | null]> {
  for (let rest = text.trim(); rest !== ''; ) {
    const object = firstObject(rest);
    const event = jsonOrNull(object) ?? jsonOrNull(asStrictJson(object));
    const length = isObject(event) ? object.length : rest.slice(1).search(recordStart) + 1 || rest.length;
    yield [rest.slice(0, length), isObject(event) ? event : null];
    rest = rest.slice(length).trimStart();
  }
}

function firstObject(text: string): string {
  let depth = 0;
  for (const { 0: token, index } of text.matchAll(stringOrBrace)) {
    depth += token === '{' ? 1 : token === '}' ? -1 : 0;
    if (depth <= 0) return text.slice(0, index + token.length);
  }
  return '';
}

/** Python writes `NaN` and `Infinity`. C++ writes `nan` and `inf`, and does not escape control characters. */
function asStrictJson(text: string): string {
  return text.replaceAll(stringOrFloat, (token) =>
    token.startsWith('"') ? token.replaceAll(/\p{Cc}/gu, (one) => JSON.stringify(one).slice(1, -1)) : `"${token}"`,
  );
}

function assertionOf(record: unknown, node: string): SeenAssertion | null {
  if (!isObject(record)) return null;
  const { id, message = id, assert_type: type, must_hit: mustHit, hit, condition, location, details } = record;
  if (typeof message !== 'string' || typeof hit !== 'boolean' || typeof mustHit !== 'boolean') return null;
  if (type !== 'always' && type !== 'sometimes' && type !== 'reachability') return null;
  const result = hit ? (truthOf(condition) ?? (type === 'reachability' ? 'true' : null)) : 'declared';
  if (result === null) return null;
  const shown = JSON.stringify(details ?? {});
  return {
    node,
    message: message.replaceAll(/\s*\n\s*/g, ' '),
    kind: type === 'reachability' ? (mustHit ? 'reachable' : 'unreachable') : type,
    result,
    mustHit,
    place: placeOf(location),
    details: shown === '{}' ? '' : shown,
  };
}

/** The SDK for Python writes any value, and judges it as Python does. Null: it is missing, or a script may have meant false. */
function truthOf(condition: unknown): 'true' | 'false' | null {
  if (condition === undefined || (typeof condition === 'string' && /^(?:false|0)$/i.test(condition))) return null;
  const isTrue = typeof condition === 'object' ? Object.keys(condition ?? {}).length > 0 : Boolean(condition);
  return isTrue ? 'true' : 'false';
}

function placeOf(location: unknown): string {
  const { file, begin_line: line, function: name } = isObject(location) ? location : {};
  if (typeof file !== 'string' || file === '') return '';
  return `${file}${typeof line === 'number' ? `:${line}` : ''}${typeof name === 'string' && name !== '' ? ` in ${name}` : ''}`;
}
