import type { YamlValue } from '#harness/plan';
import type { Action, ActionAttempt, ClusterNode, Members } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import { secretMarks, secretsAmong, withSecretVariables } from '../nodes/secrets.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { clientPort } from './client-port.ts';
import { followerAnswer } from './follower-answer.ts';
import { onlyRequest } from './http-client.ts';
import { HttpRoutes } from './http-routes.ts';
import { HttpSession } from './http-session.ts';
import { namesIn, withQuotedQuorums, type YamlSource } from './node-fields.ts';
import { clientPlaceValues, portPlaceholders } from './port-placeholders.ts';
import { parseRequestLine } from './request-line.ts';
import { filled, type Placeholders } from './template.ts';
import { tlsFields } from './tls-fields.ts';
import { advertisedNames } from './used-ports.ts';

const nodePlaceholders = ['node', 'index', 'number', 'other', 'otherIndex', 'otherNumber'];

type Given = string | Readonly<{ request?: string; command?: string }>;

/** The request or command of an action, and its place in the file. */
export type ActionText = Readonly<{ template: string; place: YamlValue; isCommand: boolean }>;

/** `values`: further placeholders. `mayPassOn`: another node may answer, after a redirect or a status of `notLeader`. */
type Sending = Readonly<{ signal: AbortSignal; values?: Placeholders; mayPassOn?: boolean }>;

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

/** @throws UsageError */
export function membersOf(
  { remove, add, learner, ...data }: NonNullable<YamlSource['keys']['members']>,
  source: YamlSource,
): Members {
  const change = (given: Given, ...path: readonly string[]): ActionAttempt =>
    attemptOf(given, source.file.at('members', ...path), source);
  return {
    ...data,
    remove: change(remove, 'remove'),
    ...(add !== undefined && { add: change(add, 'add') }),
    ...(learner !== undefined && {
      learner: { add: change(learner.add, 'learner', 'add'), promote: change(learner.promote, 'learner', 'promote') },
    }),
  };
}

function attemptOf(given: Given, place: YamlValue, source: YamlSource): ActionAttempt {
  const { keys } = source;
  const text = actionText(given, place);
  if (!text.isCommand) {
    checkPlaceholders(text.place, text.template, [...placeholdersOf(keys), 'requestId']);
    const send = requestSender(text, source);
    // Its routes know no other node, so it is never passed on.
    return (at, s, { other, signal }) => send(at, { ...otherValues(other), ...s }, { signal });
  }
  const places = ['address', 'port', 'nodes', 'peers', ...portPlaceholders(keys)];
  checkPlaceholders(text.place, text.template, [...placeholdersOf(keys), ...places]);
  const secretsOf = secretsAmong(keys.secrets ?? []);
  const shared = advertisedNames(source);
  return (at, s, { other, run }) => {
    const own = { node: at.name, index: String(at.index), number: String(at.index + 1) };
    const addresses = clientPlaceValues(at, (node) => clientPort(keys.port ?? null, node), shared);
    const secrets = secretsOf(s);
    const script = filled(text.template, {
      ...otherValues(other),
      ...s,
      ...secretMarks(secrets),
      ...own,
      ...addresses,
    });
    return run(withSecretVariables(withQuotedQuorums(script, keys, s), secrets));
  };
}

/** @throws UsageError unless the action is either a request or a command */
export function actionText(given: Given, place: YamlValue): ActionText {
  if (typeof given === 'string') return { template: given, place, isCommand: false };
  const { request, command } = given;
  if (request !== undefined && command === undefined)
    return { template: request, place: place.at('request'), isCommand: false };
  if (command !== undefined && request === undefined)
    return { template: command, place: place.at('command'), isCommand: true };
  throw place.error('an action needs either "request" or "command", such as "request: POST /compact".');
}

/** Makes the function that sends the request of an action. It is confirmed like "ready". @throws UsageError */
export function requestSender(
  { template, place }: ActionText,
  { keys, file, folder }: YamlSource,
): (at: ClusterNode, s: Settings, how: Sending) => Promise<void> {
  const line = parseRequestLine(template, keys.headers);
  if (typeof line === 'string') throw place.error(`${line} For a shell command, write "{ command: ... }".`);
  const tls = keys.tls === undefined ? null : tlsFields(keys.tls, file.at('tls'), folder);
  const requests = onlyRequest(line);
  const secretsOf = secretsAmong(keys.secrets ?? []);
  return (at, settings, { signal, values = {}, mayPassOn = false }) => {
    const routes = new HttpRoutes();
    for (const node of mayPassOn ? (at.cluster ?? []) : []) routes.nodes.add(node);
    const notLeader = mayPassOn ? followerAnswer(keys) : null;
    const register = { ...requests, port: keys.port ?? null, tls, fail: [], notLeader };
    const cluster = { routes, usualTraits: null };
    const session = new HttpSession({ register, at, settings, values, secrets: secretsOf(settings), cluster });
    signal.addEventListener('abort', () => session.close(), { once: true });
    return session.ready();
  };
}

/** The placeholders of all actions. */
export function placeholdersOf(keys: YamlSource['keys']): readonly string[] {
  return [
    ...nodePlaceholders,
    ...Object.keys(keys.ports ?? {}).map((name) => `otherAddress:${name}`),
    ...namesIn(keys),
  ];
}

/** The values of {other} and its relatives. */
export function otherValues({ name, index, advertised = {} }: ClusterNode): Readonly<Record<string, string>> {
  const addresses = Object.entries(advertised).map(([port, byNode]) => [`otherAddress:${port}`, byNode[name] ?? '']);
  return { other: name, otherIndex: String(index), otherNumber: String(index + 1), ...Object.fromEntries(addresses) };
}
