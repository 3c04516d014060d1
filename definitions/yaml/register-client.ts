import type { Fields, YamlValue } from '#harness/yaml';
import type { ClusterNode } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { secretsAmong } from '../nodes/secrets.ts';
import { parseAnswerPart } from './answer-part.ts';
import { answersInTime } from './answers-in-time.ts';
import { HttpRoutes } from './http-routes.ts';
import { type HttpCluster, type HttpRegister, HttpSession } from './http-session.ts';
import { namesIn, portIn, secretsIn, templateIn, templatesIn } from './node-fields.ts';
import { parseRequestLine, type RequestLine } from './request-line.ts';
import { tlsFields } from './tls-fields.ts';
import { tryRegister } from './try-register.ts';

/** The keys of a definition file that describe the clients. */
export const registerKeys = [
  'ready',
  'leader',
  'headers',
  'tls',
  'fail',
  'notLeader',
  'deduplicates',
  'register',
] as const;

type ClientPart = Pick<
  SystemDefinition,
  'ready' | 'leader' | 'prepare' | 'failStatuses' | 'deduplicates' | 'without' | 'workloads'
>;

/** Parses the fields of a definition file that describe an HTTP register client. @throws UsageError */
export function registerClient(file: YamlValue, fields: Fields, folder: string): ClientPart {
  const given = fields.get('register');
  if (given === undefined) {
    throw file.error('"register" is missing: the requests of the clients, such as "read: GET /kv/{key}".');
  }
  const tls = fields.get('tls');
  const register = { ...readRegister(file, fields, given), tls: tls === undefined ? null : tlsFields(tls, folder) };
  const promise = fields.get('deduplicates');
  const deduplicates = promise?.oneOf(['true', 'false']) === 'true';
  if (
    deduplicates &&
    [register.write, register.cas].some((line) => line !== null && !JSON.stringify(line).includes('{requestId'))
  ) {
    throw (promise ?? given).error(
      '"deduplicates" needs {requestId} in "write" and "cas", or in "headers"; without it a node cannot recognize a request that is sent again.',
    );
  }
  const cluster: HttpCluster = { routes: new HttpRoutes(), usualTraits: null };
  const secretsOf = secretsAmong(secretsIn(fields));
  const open = (at: ClusterNode, settings: Settings): HttpSession =>
    new HttpSession({ register, at, settings, secrets: secretsOf(settings), cluster });
  return {
    ready: async (at, s) => {
      cluster.routes.nodes.add(at);
      await answersInTime(open(at, s), (session) => session.ready());
      return true;
    },
    ...(register.leader !== null && { leader: (at, s) => answersInTime(open(at, s), (session) => session.leads()) }),
    prepare: async (at, s) => {
      const sessions: HttpSession[] = [];
      const openNext = (): HttpSession => {
        const session = open(at, s);
        sessions.push(session);
        return session;
      };
      cluster.usualTraits = null;
      const failed = await tryRegister({ open: openNext, hasCas: register.cas !== null });
      const last = sessions.at(-1);
      cluster.usualTraits = last?.readTraits ?? null;
      if (failed === null) return;
      throw (given.entries().get(failed.f) ?? given).error(
        `${failed.what}. The last answer was "${last?.lastAnswer}". Correct the request, or name the part of the answer with "-> PART" or "-> PART == TEXT".`,
      );
    },
    failStatuses: register.fail,
    deduplicates,
    ...(register.cas === null && { without: ['cas'] }),
    workloads: { register: open },
  };
}

function readRegister(file: YamlValue, fields: Fields, given: YamlValue): Omit<HttpRegister, 'tls'> {
  const common = ['node', 'index', 'number', 'requestId', ...namesIn(fields)];
  const operations = given.fields(['read', 'write', 'cas', 'version']);
  const version = operations.get('version');
  const part = version === undefined ? null : parseAnswerPart(version.text());
  if (version !== undefined && part === null) {
    throw version.error(
      '"version" has to name a part of the answer to a read, such as "0.ModifyIndex" or "header ETag".',
    );
  }
  const headers = templatesIn(fields.get('headers'), common);
  const request = (value: YamlValue | undefined, known: readonly string[]): RequestLine | null =>
    value === undefined ? null : requestIn(value, [...known, ...common], headers);
  const read = request(operations.get('read'), ['key']);
  const write = request(operations.get('write'), ['key', 'value']);
  if (read === null || write === null) {
    throw given.error(
      '"register" needs "read" and "write", such as "read: GET /kv/{key}" and "write: PUT /kv/{key} {value}".',
    );
  }
  if (read.expected !== null) {
    throw (operations.get('read') ?? given).error('a read returns its part, so "==" has no effect here; remove it.');
  }
  const cas = request(operations.get('cas'), ['key', 'from', 'to', ...(part === null ? [] : ['version'])]);
  if (version !== undefined && !JSON.stringify(cas).includes('{version')) {
    version.warn('"version" has no effect unless "cas" contains {version}; use it there, or remove it.');
  }
  return {
    port: portIn(file, fields),
    ready: request(fields.get('ready'), []),
    read,
    write,
    cas,
    version: part,
    fail: fields.get('fail')?.wholeNumbers(300, 599) ?? [],
    notLeader: fields.get('notLeader')?.wholeNumbers(300, 599) ?? [],
    leader: request(fields.get('leader'), []),
  };
}

/** A request as one line, or with its own headers: `{ request: …, headers: { … } }`. */
function requestIn(value: YamlValue, known: readonly string[], headers: RequestLine['headers']): RequestLine {
  const parts = value.isMap ? value.fields(['request', 'headers']) : null;
  const line = parts === null ? value : parts.get('request');
  if (line === undefined) throw value.error('"request" is missing, such as "request: GET /kv/{key}".');
  const own = { ...headers, ...templatesIn(parts?.get('headers'), known) };
  const request = parseRequestLine(templateIn(line, known), own);
  if (typeof request === 'string') throw line.error(request);
  return request;
}
