import * as z from 'zod/mini';
import { is } from '#harness/yaml';
import { bundledWorkloads, usualAliases } from '#workloads';
import { claimsFile, memberData, port, proposerData, proposersMeaning } from './data-keys.ts';
import { rolesKey } from './role-keys.ts';
import { unknownKey } from './unknown-key.ts';

const { byName, either, fields, items, list, optional, required, text, textLike, wholeNumber, word } = is;

/** The workloads for which a definition can have clients, besides its own. */
export const workloadNames: readonly string[] = [
  ...bundledWorkloads.map(({ name }) => name),
  ...Object.keys(usualAliases),
];

/** The keys that have an effect only beside a request, and only beside `client`. */
export const keysOfRequests = ['headers', 'tls', 'fail', 'notLeader', 'missing'] as const;
export const keysOfProgram = ['workloads', 'without', 'keys'] as const;

const headers = byName(text, '{ Accept: text/plain }');
const request = is.noted(
  either(
    text,
    fields({
      request: required(text, 'A line such as `GET /kv/{key}`.'),
      headers: optional(headers, 'Headers for this request only.'),
    }),
  ),
  { label: 'request', tsType: 'YamlRequest' },
);
const askingKeys = {
  command: optional(text, 'A shell command, which runs on your machine. Its output is the answer.'),
  ask: optional(text, 'The name of an operation that the `client` program answers.'),
  port: optional(text, 'The name of the port that gets the request (default: the client port).'),
};
const probeKeys = {
  request: optional(text, 'An HTTP request.'),
  ...askingKeys,
  headers: optional(headers, 'Headers for this request only.'),
  status: optional(
    list(wholeNumber(200, 599), 1),
    'The statuses that mean yes, if the body of the answer does not matter.',
  ),
  statusBelow: optional(wholeNumber(300, 500), 'Each status below this one means yes.'),
  part: optional(text, 'A part of the answer to `command` or `ask`, such as `role == primary`.'),
};
const probe = is.noted(either(text, fields(probeKeys)), { label: 'probe', tsType: 'YamlProbe' });
const operationKeys = {
  request: optional(text, 'An HTTP request. Without it, the operation goes to the `client` program.'),
  headers: probeKeys.headers,
  key: optional(text, 'The key that the program gets, such as `seat{shared}`.'),
  value: optional(
    is.noted(z.unknown(), { label: 'any', tsType: 'unknown' }),
    'The value that the program gets: a text, a list or a map, with placeholders.',
  ),
  read: optional(is.flag, 'Whether it has no effect, so that each error is a definite failure (default: false).'),
  statusBelow: optional(
    wholeNumber(300, 500),
    'For a read: each status below this one is a success, also a redirect out of the system. The status is the answer.',
  ),
  weight: optional(wholeNumber(1, 1000), 'How often it is chosen, relative to the others (default: 1).'),
};
const eventuallyKeys = {
  command: required(text, 'A shell command, such as `python3 check.py {history}`.'),
  within: optional(is.seconds(0, 3600), 'The time for which it is repeated until it passes (default: 30).'),
};
const statuses = list(wholeNumber(300, 599));
const fileKeys = {
  from: optional(text, 'The path of a file that is copied to the node unchanged.'),
  template: optional(text, 'The path of a file that is copied to the node with its placeholders filled in.'),
};
const missingStatuses = list(wholeNumber(200, 599), 1);
const missingKeys = {
  status: optional(missingStatuses, 'The HTTP status of that answer.'),
  text: optional(textLike(/\S/, 'a text, such as "not found"'), 'A text that the body of that answer contains.'),
};

const claimKeys = {
  file: claimsFile,
  id: optional(
    textLike(/\{(node|index|number)\}/, 'a text with {node}, {index} or {number}'),
    'The name of a node among voters, such as `1.{number}`.',
  ),
  promise: optional(list(text), 'Patterns of the lines that report a promise, with the named group `round`.'),
  vote: optional(
    list(text),
    'Patterns of the lines that report a vote, with the named groups `instance`, `round` and `value`.',
  ),
  choice: optional(
    list(text),
    'Patterns of the lines that report a chosen value, with the named groups `instance` and `value`.',
  ),
  election: optional(
    list(text),
    'Patterns of the lines that report a won election, with the named groups `round` and `voters`.',
  ),
};

const actionKeys = {
  request: optional(text, 'An HTTP request.'),
  command: optional(text, 'A shell command.'),
  at: optional(word('leader'), 'Sends the action to the leader, unless `--nemesis` names another target.'),
};

const changeKeys = { request: actionKeys.request, command: actionKeys.command };
const change = is.noted(either(text, fields(changeKeys, unknownKey(changeKeys))), { label: 'action' });
const stepKeys = {
  ...changeKeys,
  at: optional(word('leader', 'all', 'others'), 'The nodes at which the step runs (default: the first node).'),
};
const step = either(text, fields(stepKeys, unknownKey(stepKeys)));
const memberKeys = {
  remove: required(change, 'Removes the node `{other}` from the cluster.'),
  add: optional(change, 'Adds the node `{other}` to the cluster.'),
  ...memberData,
};

const proposerKeys = {
  ...proposerData,
  command: optional(either(text, items(text, 1)), 'Runs a proposer in its container (default: as the acceptors).'),
  process: optional(text, 'Runs a proposer as a local process or in the simulator (default: as the acceptors).'),
};

const logKeys = {
  send: required(request, 'Appends `{value}` to a log, and returns its offset.'),
  poll: required(request, 'Returns the messages from the offset `{from}` on.'),
  offset: optional(text, 'Where a message has its offset (default: `0`, the first element of a list).'),
  value: optional(text, 'Where a message has its value (default: `1`, the second element of a list).'),
  start: optional(
    text,
    'Where the answer to a poll has the oldest offset that still exists. Set it only if the server deletes old messages.',
  ),
  commit: optional(request, 'Stores `{offset}` as the committed offset.'),
  committed: optional(request, 'Returns the committed offset.'),
};

const leaseKeys = {
  grant: required(
    request,
    'Creates `{lease}` for `{ttl}` seconds. If the server chooses the id of the lease, name it after `->`.',
  ),
  attach: required(request, 'Writes `{value}` to `{key}`, which then belongs to `{lease}`.'),
  renew: optional(request, 'Gives `{lease}` its full time again.'),
  revoke: optional(request, 'Ends `{lease}`, and so deletes its keys.'),
  read: required(request, 'Returns a list or a map with an entry for each of these keys.'),
  value: optional(text, 'Where such an entry has its value (default: the entry is the value).'),
  term: optional(
    text,
    'Where the answer to a read has the term. Set it if a new leader gives each lease its full time again.',
  ),
};

const topKeys: is.Shape = {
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
    'Commands that run beside `command`, or else beside `process`. In an image, `kill@NAME` and `pause@NAME` hit one of them.',
  ),
  proposers: optional(fields(proposerKeys, unknownKey(proposerKeys)), proposersMeaning),
  environment: optional(byName(text, '{ NODE_ID: "{number}" }'), 'The environment variables of a node.'),
  files: optional(
    byName(either(text, fields(fileKeys, unknownKey(fileKeys))), '{ node.conf: "port {port}" }'),
    'Files that each node gets, such as its configuration. Each has a name, and a text with placeholders.',
    '`{file:NAME}` is the path of one. In a container, the name is its path.',
  ),
  once: optional(
    text,
    'A command that fills `{data}`, such as `initdb -D {data}`.',
    'It runs once for a hunt, and each node begins each run with a copy of its result.',
  ),
  prepare: optional(
    list(step),
    'Actions that run at the start of each run, in order, when the nodes listen.',
    'Each is repeated until it succeeds. The nodes have to be ready only after the last one.',
  ),
  claims: optional(
    either(word('log'), fields(claimKeys, unknownKey(claimKeys))),
    'Where the nodes of a Paxos system report their promises, votes and chosen values, so that every run can check them. `log` means as JSON in their logs.',
  ),
  register: optional(
    fields({
      read: required(request, 'Returns the value, such as `GET /kv/{key}`.'),
      write: required(request, 'Sets the value, such as `PUT /kv/{key} {value}`.'),
      cas: optional(request, 'Sets `{to}` only if the value is `{from}`.'),
      version: optional(
        text,
        'Where the answer to a read has the version of the key. `cas` can send it as `{version}`.',
      ),
      revision: optional(
        text,
        'Where answers have a revision number. A run is `invalid` if the revision of a key goes back.',
      ),
    }),
    'The HTTP requests that read and write a key. It is required unless the definition has `client`, `operations`, `log` or `leases`.',
  ),
  log: optional(
    fields(logKeys, unknownKey(logKeys)),
    'The HTTP requests of the workload `log`, which tests ordered streams of messages.',
  ),
  leases: optional(
    fields(leaseKeys, unknownKey(leaseKeys)),
    'The HTTP requests of the workload `leases`, which tests keys that expire with their lease.',
  ),
  operations: optional(
    byName(either(text, fields(operationKeys)), '{ pay: "POST /pay/{unique}" }', /^[A-Za-z][\w-]*$/),
    'The operations of your own workload, with `{unique}`, `{shared}` and `{random:1-9}`. They need `eventually` or `promisesRecovery`.',
  ),
  eventually: optional(
    either(text, fields(eventuallyKeys)),
    'A command that checks the system after all faults. Status 0 passes. With status 1, each line of its output is a violation.',
  ),
  ready: optional(
    probe,
    'Succeeds when a node serves clients (default: a read, or with only `operations` a connection).',
  ),
  leader: optional(probe, 'Asks a node whether it is the leader, such as `GET /status -> leader`.'),
  term: optional(
    probe,
    'Where the answer to `leader` has the term, or a probe that returns it. A run is `invalid` if two nodes lead the same term.',
  ),
  digest: optional(
    fields({
      request: optional(request, "Returns the node's own state, such as `GET /dump`."),
      ...askingKeys,
      applied: required(text, 'Where the answer has the index of the last applied log entry.'),
      hash: required(text, 'Where the answer has the hash of the state at that index.'),
    }),
    'Compares the replicas. Nodes that have applied the same log entries must report the same hash of their state.',
  ),
  localRead: optional(
    probe,
    "Reads `{key}` from the node's own copy, to check that all nodes agree at the end. It needs `agreeSeconds`.",
  ),
  headers: optional(headers, 'Headers of all requests.'),
  tls: optional(
    fields({
      ca: required(text, 'The certificate that signed the node certificates.'),
      cert: optional(text, 'The certificate of the clients.'),
      key: optional(text, 'The private key of the clients.'),
    }),
    'PEM files for HTTPS.',
  ),
  fail: optional(statuses, 'Statuses after which a request certainly had no effect.'),
  notLeader: optional(statuses, 'Statuses with which followers reject requests.'),
  missing: optional(
    either(missingStatuses, fields(missingKeys, unknownKey(missingKeys))),
    'The answer for a missing key or lease (default: 404).',
  ),
  client: optional(text, 'A client program instead of `register`: `./client {address} {port}`.'),
  workloads: optional(
    list(word(...workloadNames)),
    'The workloads that the `client` program implements (default: `register`, or none beside `operations`).',
  ),
  keys: optional(
    word('strings', 'numbers'),
    'Whether `client` gets keys such as `r7` or such as 7 (default: `strings`).',
  ),
  actions: optional(
    byName(either(text, fields(actionKeys, unknownKey(actionKeys))), '{ compact: POST /compact }'),
    'What operators do to a running node, such as a compaction. Hunts and `--nemesis NAME` perform these actions.',
  ),
  members: optional(
    fields(memberKeys, unknownKey(memberKeys)),
    'How a node is removed from the cluster and added again, for the faults `remove-member` and `replace-member`.',
  ),
  $schema: is.schemaKey,
};

/** The keys of commands and clients in YAML, where they are texts with placeholders. After a change, run `npm run schemas`. */
export const yamlKeys: is.Shape = {
  ...topKeys,
  roles: rolesKey(topKeys, [
    'command',
    'process',
    'environment',
    'files',
    'once',
    'prepare',
    'ready',
    'leader',
    'term',
    'members',
  ]),
};
