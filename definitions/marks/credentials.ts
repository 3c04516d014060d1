import { foundSecrets } from '#foundation';
import type { PastedRequest } from './curl-line.ts';
import { type Field, matched, occurrences, partsOf, requestFields } from './request-fields.ts';

const ofLogin = /auth(?!or(?!iz))|cookie|session|[cx]srf|jwt|signature|credential|bearer|^(?:sid|sig|pw|pin|otp)$/i;
/** A shorter value of a field named `key` is the key of the data. */
const keyLengthMin = 12;

/** The credentials in a request. They do not overlap. `known`: values that are secrets wherever they stand. `others`: further fields to hide. */
export function credentials(
  request: PastedRequest,
  known: readonly string[] = [],
  others: readonly Field[] = [],
): readonly Field[] {
  const ofHeaders = Object.entries(request.headers).flatMap(([name, value]) => {
    if (name === 'referer') return matched(value, /[?&](?<name>[^=&]{1,500})=(?<text>[^&]*)/dg, name);
    const pattern = /^(?:(?:bearer|basic|token|apikey) +)?(?<text>.+)/dgi;
    return isRequestId(name) ? [] : matched(value, pattern, name).map((field) => ({ ...field, name }));
  });
  const all = [
    ...loginField(request.login ?? ''),
    ...[...ofHeaders, ...requestFields(request)].filter(isCredential),
    ...known.flatMap((value) => occurrences(request, value)),
    ...others,
  ];
  const taken = new Map(Object.entries(partsOf(request)).map(([part, text]) => [part, new Uint8Array(text.length)]));
  return all.filter(({ part, from, text }) => {
    const span = taken.get(part)?.subarray(from, from + text.length);
    const isFree = span?.includes(1) === false;
    if (isFree) span.fill(1);
    return isFree;
  });
}

/** A server performs only one of the requests that have the same value in such a header. */
export function isRequestId(header: string): boolean {
  return /idempoten|request-?id/.test(header);
}

export function isCredential({ name, text, kind }: Field): boolean {
  if (text.includes('{mark}') || /^(?:.{0,2}|true|false|null)$/.test(text)) return false;
  if (/^keys?$/i.test(name)) return text.length >= keyLengthMin && /\d/.test(text);
  if (/^eyJ[\w-]+\.[\w-]+\./.test(text) || (ofLogin.test(name) && kind !== 'number')) return true;
  // The search takes quadratic time in the length of a word.
  const short = text.replaceAll(/(\S{200})\S+/g, '$1');
  return Object.keys(foundSecrets({ variables: [[name.slice(-200), short]] })).length > 0;
}

/** A declared secret is hidden wherever it occurs. So a password such as "demo" is a secret only together with its user. */
function loginField(login: string): readonly Field[] {
  const [user = '', ...rest] = login.split(':');
  const { PASSWORD } = foundSecrets({ variables: [['PASSWORD', rest.join(':')]], names: [user] });
  // A long name may be a token.
  const isAlone = PASSWORD?.kind === 'rare' && user.length < keyLengthMin;
  const fields = matched(login, isAlone ? /:(?<text>.+)/dgs : /(?<text>.+)/dgs, ':login');
  return fields.map((field) => ({ ...field, name: isAlone ? 'password' : 'login' }));
}
