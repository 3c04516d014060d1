import { isObject, jsonOrNull } from '#foundation';
import { MalformedClaim } from './claim.ts';

/** The beginning of a claim, also of one that is misspelled or not JSON. */
const claimMark = /["']event["']\s*:\s*["'](?:vote?|promise?|choice?|election)\w?["']/i;
const tokens = /"(?:[^"\\]|\\.)*"|[{}]/g;
/** Each `{` of a line may begin a search to its end. */
const attemptsMax = 100;

/**
 * The claims among the JSON objects of a line. Other text may stand around them. An object inside another is no claim, because it may be
 * a message that the node received.
 * @throws MalformedClaim if the line has a part of a claim outside of valid JSON
 */
export function jsonClaims(text: string, line: number): readonly unknown[] {
  if (!claimMark.test(text)) return [];
  const claims: unknown[] = [];
  let outside = '';
  let end = 0;
  for (let at = text.indexOf('{'), attempts = 0; at >= 0 && attempts < attemptsMax; attempts += 1) {
    const json = text.slice(at, objectEnd(text, at));
    const object = jsonOrNull(json);
    if (isObject(object)) {
      if (isClaim(object)) claims.push(object);
      outside += text.slice(end, at);
      end = at + json.length;
    }
    at = text.indexOf('{', Math.max(end, at + 1));
  }
  if (claimMark.test(outside + text.slice(end))) throw new MalformedClaim(`line ${line} is not JSON`);
  return claims;
}

/** Many systems log elections in their own way, so only one with voters is a claim. */
function isClaim({ event, voters }: Readonly<Record<string, unknown>>): boolean {
  if (typeof event !== 'string' || !claimMark.test(`"event":"${event}"`)) return false;
  return !event.toLowerCase().startsWith('election') || voters !== undefined;
}

/** The position after the brace that closes the one at `start`; `start` if there is none. */
function objectEnd(text: string, start: number): number {
  let depth = 0;
  for (const { 0: token, index } of text.slice(start).matchAll(tokens)) {
    if (token === '{') depth += 1;
    if (token === '}') depth -= 1;
    if (depth === 0) return start + index + 1;
  }
  return start;
}
