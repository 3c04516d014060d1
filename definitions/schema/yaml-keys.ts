import { is } from '#harness/yaml';
import { bundledWorkloads, systemWorkloadAdvice, usualAliases } from '#workloads';
import { claimsFile, memberData, port } from './data-keys.ts';
import { unknownKey } from './unknown-key.ts';

const { byName, either, fields, items, list, optional, required, text, textLike, wholeNumber, word } = is;

/** The workloads for which a definition can have clients, besides its own. */
export const workloadNames: readonly string[] = [
  ...bundledWorkloads.map(({ name }) => name),
  ...Object.keys(usualAliases),
];

/** The keys that have an effect only beside `register`, and only beside `client`. */
export const keysOfRegister = [
  'ready',
  'leader',
  'term',
  'digest',
  'localRead',
  'headers',
  'tls',
  'fail',
  'notLeader',
  'missing',
] as const;
export const keysOfProgram = ['workloads', 'without', 'keys'] as const;

const headers = byName(text, '{ Accept: text/plain }');
const request = is.noted(
  either(
    text,
    fields({
      request: required(text, 'A line such as `GET /kv/{key}`.'),
      headers: optional(headers, 'Its own headers.'),
    }),
  ),
  { label: 'request', tsType: 'YamlRequest' },
);
const statuses = list(wholeNumber(300, 599));
const fileKeys = {
  from: optional(text, 'A file to copy unchanged.'),
  template: optional(text, 'A file with placeholders.'),
};
const missingStatuses = list(wholeNumber(200, 599), 1);
const missingKeys = {
  status: optional(missingStatuses, 'Its status.'),
  text: optional(textLike(/\S/, 'a text, such as "not found"'), 'A text in its body.'),
};

const claimKeys = {
  file: claimsFile,
  id: optional(
    textLike(/\{(node|index|number)\}/, 'a text with {node}, {index} or {number}'),
    'The name of a node among voters, such as `1.{number}`.',
  ),
  promise: optional(list(text), 'Patterns with the group `round`.'),
  vote: optional(list(text), 'Patterns with the groups `instance`, `round` and `value`.'),
  choice: optional(list(text), 'Patterns with the groups `instance` and `value`.'),
  election: optional(list(text), 'Patterns with the groups `round` and `voters`.'),
};

const actionKeys = {
  request: optional(text, 'An HTTP request.'),
  command: optional(text, 'A shell command.'),
  at: optional(word('leader'), 'Its usual target.'),
};

const changeKeys = { request: actionKeys.request, command: actionKeys.command };
const change = is.noted(either(text, fields(changeKeys, unknownKey(changeKeys))), { label: 'action' });
const stepKeys = { ...changeKeys, at: optional(word('leader', 'all', 'others'), 'Default: the first node.') };
const step = either(text, fields(stepKeys, unknownKey(stepKeys)));
const memberKeys = {
  remove: required(change, 'Removes `{other}`.'),
  add: optional(change, 'Adds `{other}`.'),
  ...memberData,
};

const logKeys = {
  send: required(request, 'Appends `{value}`; returns its offset.'),
  poll: required(request, 'Lists messages from `{from}`.'),
  offset: optional(text, 'The part of a message with its offset (default: `0`).'),
  value: optional(text, 'The part of a message with its value (default: `1`).'),
  start: optional(text, 'The part of an answer with the oldest offset, if the server deletes old messages.'),
  commit: optional(request, 'Commits `{offset}`.'),
  committed: optional(request, 'Returns the committed offset.'),
};

/** The keys of commands and clients in YAML, where they are texts with placeholders. After a change, run `npm run schemas`. */
export const yamlKeys: is.Shape = {
  port: optional(port, 'The client port of a container; required with an image.'),
  command: optional(
    either(text, items(text, 1)),
    "Runs a node in its container, in the foreground (default: the image's command). A list needs no shell.",
  ),
  process: optional(
    text,
    'Runs a node as a local process or in the simulator. It needs no image.',
    'The node has to listen on `{port}`, and may keep its data in `{data}`.',
  ),
  processes: optional(
    byName(text, '{ agent: ./agent }'),
    'Commands that run beside `command`, for `kill@NAME` and `pause@NAME`.',
  ),
  environment: optional(byName(text, '{ NODE_ID: "{number}" }'), 'The environment variables of a node.'),
  files: optional(
    byName(either(text, fields(fileKeys, unknownKey(fileKeys))), '{ node.conf: "port {port}" }'),
    'The files of a node: name and text.',
    '`{file:NAME}` is the path of one. In a container, the name is its path.',
  ),
  prepare: optional(
    list(step),
    'Actions that run once, in order, when all nodes listen.',
    'Each is repeated until it succeeds. The nodes have to be ready only after the last one.',
  ),
  claims: optional(
    either(word('log'), fields(claimKeys, unknownKey(claimKeys))),
    'Where nodes report promises, votes and choices, which every run checks. `log`: as JSON in their logs.',
  ),
  register: optional(
    fields({
      read: required(request, 'Returns the value, such as `GET /kv/{key}`.'),
      write: required(request, 'Sets the value, such as `PUT /kv/{key} {value}`.'),
      cas: optional(request, 'Sets `{to}` only if the value is `{from}`.'),
      version: optional(text, "The part of a read's answer that `cas` gets as `{version}`."),
      revision: optional(text, 'The part of answers with a revision, which never goes back.'),
    }),
    'The HTTP requests of the clients. Required without `client` or `log`.',
  ),
  log: optional(fields(logKeys, unknownKey(logKeys)), 'The HTTP requests of logs.'),
  ready: optional(request, 'Succeeds when a node serves clients (default: a read).'),
  leader: optional(request, 'Tells whether a node leads: `GET /status -> leader`.'),
  term: optional(text, 'The part of that answer with the term, which only one node may lead.'),
  digest: optional(
    fields({
      request: required(request, "Returns the node's own state, such as `GET /dump`."),
      applied: required(text, 'The part with the applied index.'),
      hash: required(text, 'The part with the hash of the state at that index.'),
    }),
    'Equal indexes must have equal hashes.',
  ),
  localRead: optional(request, "Reads `{key}` from the node's own state. Needs `agreeSeconds`."),
  headers: optional(headers, 'Headers of all requests.'),
  tls: optional(
    fields({
      ca: required(text, 'The certificate that signed the node certificates.'),
      cert: optional(text, 'The certificate of the clients.'),
      key: optional(text, 'Its private key.'),
    }),
    'PEM files for HTTPS.',
  ),
  fail: optional(statuses, 'Statuses after which a request certainly had no effect.'),
  notLeader: optional(statuses, 'Statuses with which followers reject requests.'),
  missing: optional(
    either(missingStatuses, fields(missingKeys, unknownKey(missingKeys))),
    'The answer for a missing key (default: 404).',
  ),
  client: optional(text, 'A client program instead of `register`: `./client {address} {port}`.'),
  workloads: optional(
    list(is.wordOr(workloadNames, systemWorkloadAdvice)),
    'The workloads of `client` (default: `register`).',
  ),
  keys: optional(word('strings', 'numbers'), 'The keys that `client` gets (default: `strings`).'),
  actions: optional(
    byName(either(text, fields(actionKeys, unknownKey(actionKeys))), '{ compact: POST /compact }'),
    'What operators do, for `--nemesis NAME` and hunts.',
  ),
  members: optional(fields(memberKeys, unknownKey(memberKeys)), 'How members change.'),
  $schema: is.schemaKey,
};
