import type { YamlValue } from '#harness/yaml';
import type { Action, ActionAttempt, ClusterNode, Members } from '#interfaces';
import type { SystemDefinition } from '../definition.ts';
import { secretMarks, secretsAmong, withSecretVariables } from '../nodes/secrets.ts';
import { clientPort } from './client-port.ts';
import { HttpRoutes } from './http-routes.ts';
import { HttpSession } from './http-session.ts';
import { checkPlaceholders, namesIn, withQuotedQuorums, type YamlSource } from './node-fields.ts';
import { clientPlaceValues, portPlaceholders } from './port-placeholders.ts';
import { parseRequestLine } from './request-line.ts';
import { filled } from './template.ts';
import { tlsFields } from './tls-fields.ts';

const nodePlaceholders = ['node', 'index', 'number', 'other', 'otherIndex', 'otherNumber'];

type Given = string | Readonly<{ request?: string; command?: string }>;

/** Makes functions from the operator actions of a definition file, and from its changes of members. @throws UsageError */
export function actionFields(source: YamlSource): Pick<SystemDefinition, 'actions' | 'members' | 'folder'> {
  const { keys, file, folder } = source;
  const actions = Object.entries(keys.actions ?? {}).map(([name, given]): readonly [string, Action] => {
    const perform = attemptOf(given, file.at('actions', name), source);
    return [name, typeof given === 'string' || given.at === undefined ? perform : { perform, at: given.at }];
  });
  return {
    ...(keys.actions !== undefined && { actions: Object.fromEntries(actions), folder }),
    ...(keys.members !== undefined && { members: membersOf(keys.members, source), folder }),
  };
}

function membersOf({ remove, add, ...data }: NonNullable<YamlSource['keys']['members']>, source: YamlSource): Members {
  const change = (name: string, given: Given): ActionAttempt =>
    attemptOf(given, source.file.at('members', name), source);
  return { ...data, remove: change('remove', remove), ...(add !== undefined && { add: change('add', add) }) };
}

function attemptOf(given: Given, place: YamlValue, source: YamlSource): ActionAttempt {
  if (typeof given === 'string') return requestAction(given, place, source);
  const { request, command } = given;
  if (request !== undefined && command === undefined) return requestAction(request, place.at('request'), source);
  if (command !== undefined && request === undefined) return commandAction(command, place.at('command'), source);
  throw place.error('an action needs either "request" or "command", such as "request: POST /compact".');
}

function requestAction(template: string, place: YamlValue, { keys, file, folder }: YamlSource): ActionAttempt {
  checkPlaceholders(place, template, [...placeholdersOf(keys), 'requestId']);
  const line = parseRequestLine(template, keys.headers);
  if (typeof line === 'string') throw place.error(line);
  const tls = keys.tls === undefined ? null : tlsFields(keys.tls, file.at('tls'), folder);
  // An action is confirmed like "ready". Its routes know no other node, so it is never passed on.
  const requests = { ready: line, read: line, write: line, cas: null, version: null, leader: null };
  const register = { ...requests, port: keys.port ?? null, tls, fail: [], notLeader: [] };
  const secretsOf = secretsAmong(keys.secrets ?? []);
  return (at, s, { other, signal }) => {
    const cluster = { routes: new HttpRoutes(), usualTraits: null };
    const settings = { ...otherValues(other), ...s };
    const session = new HttpSession({ register, at, settings, secrets: secretsOf(s), cluster });
    signal.addEventListener('abort', () => session.close(), { once: true });
    return session.ready();
  };
}

function commandAction(template: string, place: YamlValue, { keys }: YamlSource): ActionAttempt {
  const places = ['address', 'port', 'nodes', 'peers', ...portPlaceholders(keys)];
  checkPlaceholders(place, template, [...placeholdersOf(keys), ...places]);
  const secretsOf = secretsAmong(keys.secrets ?? []);
  return (at, s, { other, run }) => {
    const own = { node: at.name, index: String(at.index), number: String(at.index + 1) };
    const addresses = clientPlaceValues(at, (node) => clientPort(keys.port ?? null, node));
    const secrets = secretsOf(s);
    const script = filled(template, { ...otherValues(other), ...s, ...secretMarks(secrets), ...own, ...addresses });
    return run(withSecretVariables(withQuotedQuorums(script, keys, s), secrets));
  };
}

function placeholdersOf(keys: YamlSource['keys']): readonly string[] {
  return [
    ...nodePlaceholders,
    ...Object.keys(keys.ports ?? {}).map((name) => `otherAddress:${name}`),
    ...namesIn(keys),
  ];
}

function otherValues({ name, index, advertised = {} }: ClusterNode): Readonly<Record<string, string>> {
  const addresses = Object.entries(advertised).map(([port, byNode]) => [`otherAddress:${port}`, byNode[name] ?? '']);
  return { other: name, otherIndex: String(index), otherNumber: String(index + 1), ...Object.fromEntries(addresses) };
}
