import type { YamlValue } from '#harness/plan';
import type { ClusterNode } from '#interfaces';
import type { Settings } from '../definition.ts';
import { secretsAmong } from '../nodes/secrets.ts';
import type { YamlRequest } from '../schema/key-types.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { followerAnswer } from './follower-answer.ts';
import { HttpRoutes } from './http-routes.ts';
import { type HttpCluster, type HttpRequests, HttpSession } from './http-session.ts';
import { missingAnswer } from './missing-answer.ts';
import { namesIn, type YamlSource } from './node-fields.ts';
import { parseRequestLine, type RequestLine } from './request-line.ts';
import { tlsFields } from './tls-fields.ts';

/** What all requests of a definition file have in common. */
export type HttpClient = Readonly<{
  cluster: HttpCluster;
  /** Reads a request that may also use the placeholders in `known`. @throws UsageError */
  parse: (given: YamlRequest, place: YamlValue, known?: readonly string[]) => RequestLine;
  opener: (requests: HttpRequests) => (at: ClusterNode, settings: Settings) => HttpSession;
}>;

/** @throws UsageError */
export function httpClient(source: YamlSource): HttpClient {
  const { keys, file, folder } = source;
  const { headers = {}, port = null, fail = [] } = keys;
  const common = ['node', 'index', 'number', 'requestId', ...namesIn(keys)];
  checkPlaceholders(file.at('headers'), headers, common);
  const tls = keys.tls === undefined ? null : tlsFields(keys.tls, file.at('tls'), folder);
  const rules = { port, fail, notLeader: followerAnswer(keys), tls, missing: missingAnswer(source) };
  const cluster: HttpCluster = { routes: source.routes ?? new HttpRoutes(), usualTraits: null };
  const secretsOf = secretsAmong(keys.secrets ?? []);
  return {
    cluster,
    parse: (given, place, known = []) => {
      checkPlaceholders(place, given, [...known, ...common]);
      const own = typeof given === 'string' ? { request: given } : given;
      const line = parseRequestLine(own.request, { ...headers, ...own.headers });
      if (typeof line === 'string') throw place.at('request').error(line);
      return line;
    },
    opener: (requests) => {
      const register = { ...rules, ...requests };
      return (at, settings) => new HttpSession({ register, at, settings, secrets: secretsOf(settings), cluster });
    },
  };
}

/** The requests of a session that has no register. */
export function onlyRequest(line: RequestLine): HttpRequests {
  return { ready: line, read: line, write: line, cas: null, version: null };
}
