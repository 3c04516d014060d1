import * as z from 'zod/mini';
import { is } from '#harness/plan';
import { bundledWorkloads, usualAliases } from '#workloads';
import { spokenSystems } from '../speaks/spoken-systems.ts';
import { claimsFile, learnerMeaning, memberData, port, proposerData, proposersMeaning } from './data-keys.ts';
import { headers, leaseKeys, logKeys, registerKeys, request } from './request-keys.ts';
import { rolesKey, yamlRoleRules } from './role-keys.ts';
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

const askingKeys = {
  command: optional(text, 'A shell command, which runs on your machine. Its output is the response.'),
  ask: optional(text, 'The name of an operation that the `client` program answers.'),
  port: optional(text, 'The name of the port that gets the request (default: the client port).'),
};
const probeKeys = {
  request: optional(text, 'An HTTP request.'),
  ...askingKeys,
  headers: optional(headers, 'Headers for this request only.'),
  status: optional(
    list(wholeNumber(200, 599), 1),
    'The statuses that mean yes, if the body of the response does not matter.',
    'All others but 500 mean no.',
  ),
  statusBelow: optional(wholeNumber(300, 500), 'Each status below this one means yes.'),
  part: optional(text, 'A part of the response to `command` or `ask`, such as `role == primary`.'),
};
const probe = is.noted(either(text, fields(probeKeys)), { label: 'probe', tsType: 'YamlProbe' });
const operationKeys = {
  request: optional(text, 'An HTTP request. Without it, the operation goes to the `client` program.'),
  headers: probeKeys.headers,
  key: optional(text, 'The key that the program gets, such as `seat{shared}`.'),
  value: optional(
    is.noted(z.unknown(), { label: 'any', tsType: 'unknown' }),
    'The value that the program gets: a text, a list or a map, with placeholders.',
    'A text that spells a number becomes that number.',
  ),
  read: optional(
    is.flag,
    'Whether it has no effect, so that each error is a definite failure (default: false).',
    'Status 404 then gives the response `null`.',
  ),
  statusBelow: optional(
    wholeNumber(300, 500),
    'For a read: each status below this one is a success, also a redirect out of the system. The status is the response.',
    'A run with no status below 300 is `unknown`. A read that got 200 before the faults, and only 401, 403, 404 or a login page after them, has not recovered.',
  ),
  weight: optional(wholeNumber(1, 1000), 'How often it is chosen, relative to the others (default: 1).'),
};
const eventuallyKeys = {
  command: required(text, 'A shell command, such as `python3 check.py {history}`.'),
  within: optional(
    is.seconds(0, 3600),
    'The deadline: it is repeated until it passes, and then runs again at this time (default: 30).',
  ),
};
const statuses = list(wholeNumber(300, 599));
const fileKeys = {
  from: optional(text, 'The path of a file that is copied to the node unchanged.'),
  template: optional(text, 'The path of a file that is copied to the node with its placeholders filled in.'),
};
const missingStatuses = list(wholeNumber(200, 599), 1);
const missingKeys = {
  status: optional(missingStatuses, 'The HTTP status of that response.'),
  text: optional(textLike(/\S/, 'a text, such as "not found"'), 'A text that the body of that response contains.'),
};
const followerKeys = {
  status: optional(list(wholeNumber(300, 599), 1), 'Their statuses.'),
  text: optional(textLike(/\S/, 'a text, such as "not the leader"'), 'A part of their error.'),
};

const claimKeys = {
  file: claimsFile,
  id: optional(
    textLike(/\{(node|index|number)\}/, 'a text with {node}, {index} or {number}'),
    'The name of a node among voters, such as `1.{number}`.',
    'The default is `{node}`.',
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
const learnerKeys = {
  add: required(change, 'Adds the node `{other}` as a learner.'),
  promote: required(change, 'Gives the learner `{other}` its vote. It has to fail until the learner has caught up.'),
};
const memberKeys = {
  remove: required(change, 'Removes the node `{other}` from the cluster.'),
  add: optional(change, 'Adds the node `{other}` to the cluster.'),
  learner: optional(fields(learnerKeys, unknownKey(learnerKeys)), learnerMeaning),
  ...memberData,
};

const proposerKeys = {
  ...proposerData,
  command: optional(either(text, items(text, 1)), 'Runs a proposer in its container (default: as the acceptors).'),
  process: optional(text, 'Runs a proposer as a local process or in the simulator (default: as the acceptors).'),
};

const speaksKeys = {
  system: required(word(...spokenSystems), 'The system.'),
  ports: optional(list(port, 1), 'Each node takes the first of these ports that speaks the system.'),
  user: optional(text, 'The user of the clients (default: from the Compose file).'),
  password: optional(text, 'Their password. `{NAME}` stands for one of the `secrets`.'),
  database: optional(text, 'Their database, or their virtual host.'),
};

const topKeys: is.Shape = {
  port: optional(
    port,
    'The client port of a container. An image needs it, unless the definition has `roles` or uses only named ports.',
    'Clients reach a Compose service at its first port by default.',
  ),
  command: optional(
    either(text, items(text, 1)),
    "Runs a node in its container, in the foreground (default: the image's command). A list needs no shell.",
  ),
  process: optional(
    text,
    'Runs a node as a local process or in the simulator. It needs no image.',
    'The node has to listen on `{port}`, and may keep its data in `{data}`. A signal that Ballotproof sends to the node also reaches its children.',
    'In `process`, and in a `command` that is no list, `{occasion}` says why the node starts. It is `first` in a new cluster, `join` without data beside nodes that already run, and `restart` with its old data. It is `after-all-died` if all nodes of its role were down at the same time.',
  ),
  processes: optional(
    byName(text, '{ agent: ./agent }'),
    'Commands that run beside `command`, or else beside `process`. In an image, `kill@NAME` and `pause@NAME` hit one of them.',
    '`kill@agent` kills the process `agent` of one node, with its children. A target can follow, as in `kill@agent:leader`. The image needs the program `setsid`.',
    'Without an image, a fault hits all processes of a node together. To hit one alone, make it one of the `roles`.',
    'If one of them exits by itself, the run is `invalid`, whatever `allowedExits` says. During a fault that allows errors, it is started again after a second instead.',
    'They are killed when the main process of their node ends.',
  ),
  proposers: optional(fields(proposerKeys, unknownKey(proposerKeys)), ...proposersMeaning),
  environment: optional(byName(text, '{ NODE_ID: "{number}" }'), 'The environment variables of a node.'),
  files: optional(
    byName(either(text, fields(fileKeys, unknownKey(fileKeys))), '{ node.conf: "port {port}" }'),
    'Files that each node gets, such as its configuration. Each has a name, and a text with placeholders.',
    '`{file:NAME}` is the path of one. In a container, the name is its path.',
    'A process gets the files only if the definition uses `{file:NAME}`. They are written anew at each start, outside of its data and of the stored results.',
    'An unknown placeholder stays as it is, with a warning, because many file formats use braces themselves.',
  ),
  once: optional(
    text,
    'A command that fills `{data}`, such as `initdb -D {data}`.',
    'Each node begins each run with a copy of its result, and so does a node whose data a fault has erased. A power failure does not lose that copy.',
    'It gets the `environment` and the `files` of its node, and may use `{port}` for a temporary server. The result must not depend on that port or on its path.',
    'It has to exit with status 0 within `startSeconds`. Processes that it leaves are killed.',
    'Each `run`, `hunt` or `replay` makes its own result. Processes share it if their commands are the same, so a command with `{number}` runs once for each node.',
    'In the simulator, it has a fixed seed, and runs again after a change to any file that it has read. That needs GNU `tar`.',
    'For real processes, it runs again after a change to a file or folder that the command or one of its scripts names.',
    'In Docker and in pods, it runs in each new container, and so in every run.',
  ),
  prepare: optional(
    list(step),
    'Actions that run at the start of each run, in order, when the nodes listen.',
    'A text that is no HTTP request is a shell command. Each step is repeated until it succeeds, for up to `startSeconds`. The nodes have to be ready only after the last one.',
    '`at` chooses where a step runs, as in `{ request: POST /init, at: all }`. It takes `leader`, `all`, or `others` for every node but the first.',
    'A step with `{other}` or `{otherAddress}` runs once for each other node. With `at: others`, the other node is the first one.',
    'The steps of a role run when it listens, and before the roles that start `after` it. Those of the top level come last. A command gets the `environment` of the level at which it is written.',
  ),
  claims: optional(
    either(word('log'), fields(claimKeys, unknownKey(claimKeys))),
    'Where the nodes of a Paxos system report their promises, votes and chosen values, so that every run can check them. `log` means as JSON in their logs.',
  ),
  speaks: optional(
    either(word(...spokenSystems), fields(speaksKeys, unknownKey(speaksKeys))),
    'Gives the services of a Compose file the client of a bundled system, with the workloads and faults that this system promises to pass.',
    'It sets `ready`, `leader`, `needs`, `data`, `hunt` and `promisesRecovery`, unless you do. `nats-core` is NATS without JetStream.',
  ),
  register: optional(
    fields(registerKeys),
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
  look: optional(
    is.flag,
    'With `compose` and `roles`: one start without faults settles the clients, the ports and the first operation. Written keys win.',
    'A job or a side tool loses its role, unless that has other keys than `services` and `restart`.',
  ),
  operations: optional(
    byName(either(text, fields(operationKeys)), '{ pay: "POST /pay/{unique}" }', /^[A-Za-z][\w-]*$/),
    'The operations of your own workload, with `{unique}`, `{shared}` and `{random:1-9}`. They need `eventually` or `promisesRecovery`.',
    'Without `eventually`, no data is checked. Either all of them are requests, or none is.',
  ),
  marks: optional(
    fields({
      write: required(
        text,
        'A `curl` line that adds something. `{mark}` chooses the place of the mark, and `$NAME` is one of `secrets`.',
      ),
      read: optional(
        text,
        'A `curl` line that shows it, perhaps with `{mark}` or `{id}` (default: it is searched for).',
      ),
    }),
    'Puts a unique mark into each write, and checks that all come back. Hunts then try `power` too.',
  ),
  eventually: optional(
    either(text, fields(eventuallyKeys)),
    'A command that checks the system after all faults. Status 0 passes. With status 1, each line of its output is a violation.',
    'With `operations`, it follows only that workload. Without them it follows every workload, in addition to the usual check.',
    'The first attempt comes after a quarter of `within`, and after 20 seconds at the latest. The pauses between attempts double. Write `within: 0` for a check that only reads the history.',
    'With status 0, the run is still `unknown` if the check prints a stack trace or a line that begins with `op INDEX:`. The same holds for any new line, if the check was never seen to exit with another status.',
    'A failed connection in a line of the check counts as a failure of the check itself. A line with `op INDEX:` may mention one in quotes, or if its operation did not succeed.',
  ),
  ready: optional(
    probe,
    'Succeeds when a node serves clients (default: a read, or with only `operations` a connection).',
    'Any success means yes, unless the response is `false`.',
  ),
  leader: optional(
    probe,
    'Asks a node whether it is the leader, such as `GET /status -> leader`.',
    "`true` or the node's own name means yes. A command may instead print nothing, and exit with status 0 for yes and 1 for no.",
  ),
  term: optional(
    probe,
    'Where the response to `leader` has the term, or a probe that returns it. A run is `invalid` if two nodes lead the same term.',
    'A probe is asked before and after `leader`, and counts only if both responses agree.',
  ),
  digest: optional(
    fields({
      request: optional(request, "Returns the node's own state, such as `GET /dump`."),
      ...askingKeys,
      applied: required(text, 'Where the response has the index of the last applied log entry.'),
      hash: required(text, 'Where the response has the hash of the state at that index.'),
    }),
    'Compares the replicas. Nodes that have applied the same log entries must report the same hash of their state.',
  ),
  localRead: optional(
    probe,
    "Reads `{key}` from the node's own copy, to check that all nodes agree at the end. It needs `agreeSeconds`.",
    'A client program gets the field `key`. A workload without keys asks for the empty key. With `ranges` and `leases`, the response then has to be like that of a `read` of all keys. A log may list its messages with or without their offsets.',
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
  notLeader: optional(
    either(statuses, fields(followerKeys, unknownKey(followerKeys))),
    'How followers reject requests.',
  ),
  missing: optional(
    either(missingStatuses, fields(missingKeys, unknownKey(missingKeys))),
    'The response for a missing key or lease (default: 404).',
  ),
  client: optional(
    text,
    'A client program instead of `register`: `./client {address} {port}`.',
    'The command needs `{address}`, `{nodes}` or the name of a role. It may also use `{node}`, `{peers}`, `{workload}` and named ports.',
  ),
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
    'A leaving node that still runs is asked for its own removal too, but last. A role without clients also needs `ready`, which shows that a new member has joined.',
  ),
  $schema: is.schemaKey,
};

/** The keys of commands and clients in YAML, where they are texts with placeholders. After a change, run `npm run docs:generate`. */
export const yamlKeys: is.Shape = {
  ...topKeys,
  roles: rolesKey(
    topKeys,
    ['command', 'process', 'environment', 'files', 'once', 'prepare', 'ready', 'leader', 'term', 'members', 'speaks'],
    ...yamlRoleRules,
  ),
};
