/** Compares the answers of an application with those that it gave without faults. No word in them has a meaning here. */
import { isObject, orElse } from '#foundation';
import type { HttpAnswer } from '../yaml/answer-part.ts';
import { jsonWithDigits } from '../yaml/json-with-digits.ts';
import { marksIn } from './markings.ts';

const depthMax = 4;
const ofOutcome = /(?:status|state|code|ok|success|result|err\w*|message|msg)$/i;

/** The traits of the answer to a write. It acknowledges the write if it has all that the answers of the proof have in common. */
export function writeTraits(answer: HttpAnswer, serial: number): readonly string[] {
  const { status, body } = answer;
  const fields = [...leavesOf(answer)].filter(([path]) => path.startsWith('.'));
  const isEchoed = marksOf(answer).includes(serial);
  return [
    `status ${status}`,
    ...(isEchoed ? ['mark'] : []),
    ...fields.map(([path, value]) => (/^(?:true|false|null)$/.test(value) ? `${path} is ${value}` : path)),
    // Other values may be equal in the proof by chance, as a duration or the name of a server is.
    ...fields.flatMap(([path, value]) => (ofOutcome.test(path) && /^-?\d{1,3}$/.test(value) ? `${path}=${value}` : [])),
    ...fields.flatMap(([path, value]) =>
      ofOutcome.test(path) || (!isEchoed && /^\D*$/.test(value)) ? `${path}~${masked(value)}` : [],
    ),
    ...(status >= 300 ? [`to ${masked(locationOf(answer))}`] : []),
    ...(fields.length === 0 && !isPage(answer) ? [`body ${masked(body)}`] : []),
  ];
}

/**
 * Whether an error might have the `traits` of this answer too, as a page, a redirect to a list or an arbitrary word might. Such an answer
 * promises nothing until its mark has been read. `leaf`: the place of its id.
 */
export function isVague(answer: HttpAnswer, traits: readonly string[], leaf: string | undefined): boolean {
  if (!isPage(answer)) return traits.join() === 'status 200';
  return leaf !== 'location' || !traits.some((trait) => trait.startsWith('to '));
}

function isPage({ status, body }: HttpAnswer): boolean {
  return status >= 300 || (status === 200 && /^\s*</.test(body));
}

/** An answer without its ids and times. */
export function formOf(answer: HttpAnswer): string {
  return `${answer.status} ${masked(locationOf(answer))} ${masked(answer.body)}`;
}

/** The marks that an answer shows. A short link has its mark in a redirect. */
export function marksOf(answer: HttpAnswer): readonly number[] {
  return answer.status < 400 ? marksIn(`${locationOf(answer)} ${answer.body}`) : [];
}

/** The single values of an answer: `location`, a `body` of one word, and the fields of JSON, such as `.note.id`. */
export function leavesOf(answer: HttpAnswer): ReadonlyMap<string, string> {
  const leaves = new Map<string, string>(locationOf(answer) === '' ? [] : [['location', locationOf(answer)]]);
  const visit = (value: unknown, path: string, depth: number): void => {
    if (Array.isArray(value) || isObject(value)) {
      const entries = Object.entries(Array.isArray(value) ? value.slice(0, 1) : value);
      if (depth < depthMax) for (const [key, part] of entries) visit(part, `${path}.${key}`, depth + 1);
    } else if (path !== '' || /^\S+$/.test(String(value))) leaves.set(path || 'body', String(value));
  };
  visit(
    orElse(() => jsonWithDigits(answer.body), answer.body.trim()),
    '',
    0,
  );
  return leaves;
}

/** The path and query of a link. Its host is dropped, because an application often has a wrong idea of its own address. */
export function targetOf(link: string, from: string): string | null {
  const base = `http://localhost${from}`;
  const url = URL.canParse(link, base) ? new URL(link, base) : null;
  return url?.pathname.startsWith('/') === true ? url.pathname + url.search : null;
}

function locationOf({ headers: { location } }: HttpAnswer): string {
  return typeof location === 'string' ? location : '';
}

function masked(text: string): string {
  return text.trim().replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? '0' : word));
}
