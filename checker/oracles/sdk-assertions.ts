import { isObject, jsonOrNull } from '#foundation';
import type { SeenAssertion } from './oracle.ts';

/** The SDK for Go fails this assertion about itself when it is built without cgo, which only matters on the vendor's platform. */
const aboutTheSdk = 'Go application under test compiled with CGO enabled';
const beforeAssertion = /(?=\{\s*"antithesis_assert"\s*:)/;

/**
 * The assertions in a line that an Antithesis SDK has written. Other events and torn records are left out. A whole record may follow a torn
 * one in the same line.
 */
export function sdkAssertions(line: string, node: string): readonly SeenAssertion[] {
  if (!line.includes('"antithesis_assert"')) return [];
  return line.split(beforeAssertion).flatMap((text) => assertionOf(recordIn(text), node) ?? []);
}

function recordIn(text: string): unknown {
  const event = jsonOrNull(text) ?? jsonOrNull(withQuotedFloats(text));
  return isObject(event) ? event['antithesis_assert'] : null;
}

/** Python writes `NaN` and `Infinity`, and C++ `nan` and `inf`, which JSON lacks. */
function withQuotedFloats(text: string): string {
  return text.replaceAll(/"[^"\\]*(?:\\.[^"\\]*)*"|-?(?:nan|inf(?:inity)?)/gi, (token) =>
    token.startsWith('"') ? token : `"${token}"`,
  );
}

function assertionOf(record: unknown, node: string): SeenAssertion | null {
  if (!isObject(record)) return null;
  const { id, message = id, assert_type: type, must_hit: mustHit, hit, condition, location, details } = record;
  if (typeof message !== 'string' || message === aboutTheSdk) return null;
  if (typeof hit !== 'boolean' || typeof mustHit !== 'boolean' || (hit && typeof condition !== 'boolean')) return null;
  if (type !== 'always' && type !== 'sometimes' && type !== 'reachability') return null;
  const shown = JSON.stringify(details ?? {});
  return {
    node,
    message: message.replaceAll(/\s*\n\s*/g, ' '),
    kind: type === 'reachability' ? (mustHit ? 'reachable' : 'unreachable') : type,
    result: hit ? (condition === true ? 'true' : 'false') : 'declared',
    mustHit,
    place: placeOf(location),
    details: shown === '{}' ? '' : shown,
  };
}

function placeOf(location: unknown): string {
  const { file, begin_line: line, function: name } = isObject(location) ? location : {};
  if (typeof file !== 'string' || file === '') return '';
  return `${file}${typeof line === 'number' ? `:${line}` : ''}${typeof name === 'string' && name !== '' ? ` in ${name}` : ''}`;
}
