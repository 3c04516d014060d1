import type { YamlValue } from '#harness/plan';
import type { YamlRequest } from '../schema/key-types.ts';
import { type AnswerPart, parseAnswerPart } from './answer-part.ts';
import { HttpLeases } from './http-leases.ts';
import type { HttpLog } from './http-log.ts';
import type { YamlSource } from './node-fields.ts';
import type { RequestLine } from './request-line.ts';

/** Parses a request that may use the placeholders in `known`. @throws UsageError */
type RequestParser = (given: YamlRequest, place: YamlValue, known: readonly string[]) => RequestLine;

/** The key `log`. Null: the definition has none. @throws UsageError */
export function logField({ keys: { log }, file }: YamlSource, request: RequestParser): HttpLog | null {
  if (log === undefined) return null;
  const line = (name: string, given: YamlRequest, needed: readonly string[]): RequestLine => {
    const place = file.at('log', name);
    const parsed = request(given, place, needed);
    requirePlaceholders(place, { name, line: parsed, needed });
    if (parsed.expected !== null && name !== 'commit') throw place.error('"==" has no effect here; remove it.');
    return parsed;
  };
  const { commit, committed, offset = '0', value = '1', start } = log;
  if ((commit === undefined) !== (committed === undefined))
    throw file.at('log').error('"commit" and "committed" belong together; give both, or neither.');
  return {
    send: line('send', log.send, ['key', 'value']),
    poll: line('poll', log.poll, ['key', 'from']),
    commits:
      commit === undefined || committed === undefined
        ? null
        : { commit: line('commit', commit, ['key', 'offset']), committed: line('committed', committed, ['key']) },
    offset: partAt(file.at('log', 'offset'), offset),
    value: partAt(file.at('log', 'value'), value),
    start: start === undefined ? null : partAt(file.at('log', 'start'), start),
  };
}

/** The key `leases`. Null: the definition has none. @throws UsageError */
export function leasesField({ keys: { leases }, file }: YamlSource, request: RequestParser): HttpLeases | null {
  if (leases === undefined) return null;
  const at = (name: string): YamlValue => file.at('leases', name);
  const line = (name: string, given: YamlRequest, needed: readonly string[]): RequestLine => {
    const parsed = request(given, at(name), name === 'read' ? [] : [...new Set(['lease', 'ttl', ...needed])]);
    requirePlaceholders(at(name), { name, line: parsed, needed });
    return parsed;
  };
  const { renew, revoke, value = '.', term } = leases;
  const [grant, read] = [line('grant', leases.grant, ['ttl']), line('read', leases.read, [])];
  if ((grant.part === null || grant.expected !== null) && !hasPlaceholder(grant, 'lease'))
    throw at('grant').error('"grant" has to send {lease}, or to name the id that the server chooses, as in "-> id".');
  if (read.expected !== null) throw at('read').error('"==" has no effect here; remove it.');
  return new HttpLeases({
    grant,
    attach: line('attach', leases.attach, ['lease', 'key', 'value']),
    renew: renew === undefined ? null : line('renew', renew, ['lease']),
    revoke: revoke === undefined ? null : line('revoke', revoke, ['lease']),
    read,
    value: partAt(at('value'), value),
    term: term === undefined ? null : partAt(at('term'), term),
  });
}

/** @throws UsageError */
export function partAt(place: YamlValue, text: string): AnswerPart {
  const part = parseAnswerPart(text);
  if (part !== null) return part;
  throw place.error(`"${text}" is not a part of a response; write for example "status.index" or "header X-Index".`);
}

/** @throws UsageError */
function requirePlaceholders(
  place: YamlValue,
  { name, line, needed }: Readonly<{ name: string; line: RequestLine; needed: readonly string[] }>,
): void {
  const missing = needed.find((placeholder) => !hasPlaceholder(line, placeholder));
  if (missing !== undefined) throw place.error(`"${name}" needs the placeholder {${missing}}; add it.`);
}

function hasPlaceholder(line: RequestLine, name: string): boolean {
  return JSON.stringify(line).includes(`{${name}`);
}
