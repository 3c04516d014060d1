import * as z from 'zod/mini';
import { is, keyName } from '#harness/plan';
import type { DefinitionFunctions } from '../definition.ts';
import { claimsFile, learnerMeaning, memberData, proposerData } from './data-keys.ts';
import { rolesKey } from './role-keys.ts';
import { unknownKey } from './unknown-key.ts';

const { byName, either, fields, optional, required, text, word } = is;

/** A function. `form` shows its parameters and its result. */
function code(form: string): is.Schema {
  const schema = z.custom(
    (value) => typeof value === 'function',
    `"${keyName}" has to be a function, such as ${form}.`,
  );
  return is.noted(schema, { label: `\`${form}\`` });
}

const claimKeys = {
  file: claimsFile,
  parse: optional(
    code('(line) => claims'),
    'Turns one line into the reports that it contains (default: the line is read as JSON).',
  ),
  id: optional(code('(node) => name'), 'The name of a node among voters.'),
};

const attempt = code('(node, settings, tools) => promise');
const actionKeys = {
  perform: required(attempt, 'Tries the action once.'),
  at: optional(word('leader'), 'Sends the action to the leader, unless `--nemesis` names another target.'),
};
const actions = byName(either(attempt, fields(actionKeys, unknownKey(actionKeys))), '{ compact: compactLog }');

const learnerKeys = {
  add: required(attempt, 'Adds the node `other` as a learner.'),
  promote: required(attempt, 'Gives the learner `other` its vote. It has to fail until the learner has caught up.'),
};
const reconfigureKeys = {
  perform: required(attempt, 'Asks the cluster for the quorums in the setting `quorums`. It has to be safe to repeat.'),
  settings: optional(byName(text, "{ reconfig: 'yes' }"), 'The settings without which the nodes refuse it.'),
};
const memberKeys = {
  remove: required(attempt, 'Removes the node `other` from the cluster.'),
  add: optional(attempt, 'Adds the node `other` to the cluster.'),
  learner: optional(fields(learnerKeys, unknownKey(learnerKeys)), learnerMeaning),
  ...memberData,
};

const proposerKeys = {
  ...proposerData,
  command: optional(code('(node, settings, occasion) => text'), 'Like `command`, for a proposer.'),
  process: optional(code('(node, settings, occasion) => text'), 'Like `process`, for a proposer.'),
};

const faultStep = code('(control, victims) => promise');
// A fault may keep its state in other keys.
const faults = byName(
  z.looseObject(
    {
      inject: required(faultStep, 'Starts the fault.'),
      probe: required(faultStep, 'Looks whether the fault is in force, and returns `{ isInForce, evidence }`.'),
      heal: required(faultStep, 'Ends the fault.'),
      objection: optional(
        code('(settings) => text'),
        'Returns the reason why the fault cannot work with these settings, or null if it can.',
      ),
      needsContainers: optional(is.flag, 'Whether the fault works only on containers (default: true).'),
    },
    `"${keyName}" has to be an object with "inject", "probe" and "heal".`,
  ),
  '{ stutter: defineFault({ ... }) }',
);

const workloads = byName(
  fields({
    next: required(
      code('(number, random) => operation'),
      'Returns the next operation for a client.',
      'It gets a number that counts from 0, and `random`. Take everything random from there, so that a seed repeats the operations.',
    ),
    operations: optional(
      byName(z.unknown(), '{ read: rules }'),
      "How its operations are recorded, such as `{ get: { access: 'read', records: 'response' } }`.",
      '`access` is `read`, `write` or `transaction`. Any error of a read is recorded as `fail`. For other operations, only a `DefiniteFailure` is.',
      '`records` says whether an `ok` has the value of the `request` or of the `response`. By default it has what the client returned, or else the value of the request.',
    ),
    final: optional(
      is.items(z.unknown()),
      'The operations to perform at the end, when all faults have ended.',
      'Each is sent to every node.',
    ),
    check: required(
      either(code('(history) => messages'), text),
      'A function that returns a list with one message for each problem in the history, or the name of a model of `check --model`.',
      'If it throws, the command ends with status 254, and `check DIRECTORY` can judge the run again. If it or `plant` takes too long, the run is `unknown`.',
    ),
    plant: optional(
      code('(history, random) => history'),
      'Returns a copy of the history with a violation in it. That tests `check`, which has to find it. If `check` is a function, no run is valid without `plant`.',
    ),
  }),
  '{ tickets: defineWorkload({ ... }) }',
);

const readyCode = code('(node, settings) => promise');
const readyMeaning = 'A function that says whether a node serves clients.';

const topKeys = {
  command: optional(
    code('(node, settings, occasion) => text'),
    'Returns the command that runs a node in its container.',
  ),
  process: optional(
    code('(node, settings, occasion) => text'),
    'Returns the command that runs a node as a local process or in the simulator.',
  ),
  processes: optional(
    byName(code('(node, settings) => text'), '{ agent: agentCommand }'),
    'A function for each command that runs beside `command`, or else beside `process`.',
  ),
  proposers: optional(
    fields(proposerKeys, unknownKey(proposerKeys)),
    'An earlier way to write two roles, as in YAML.',
    '`ready` is called for both roles. A function finds the names of the proposers in `proposers` of its node.',
  ),
  environment: optional(
    code('(settings, node) => variables'),
    'Returns the environment variables of a node.',
    'Unlike the other functions, it gets the settings first.',
  ),
  files: optional(code('(node, settings) => files'), 'Returns the files of a container: the text for each path.'),
  claims: optional(
    either(word('log'), fields(claimKeys, unknownKey(claimKeys))),
    'Where the nodes report their promises, votes and chosen values, as in YAML.',
  ),
  progress: optional(
    code('(node, settings) => text'),
    'Returns a command that prints, as a number, how recent the data of a stopped node is. After all nodes of its role have died, the one with the highest number starts first.',
  ),
  ready: required(
    readyCode,
    readyMeaning,
    "If it only opens a connection, let it return `'listening'`, because even a paused node accepts one.",
  ),
  once: optional(
    code('(node, settings) => text'),
    'Returns the command that fills `node.data`. It runs once for a hunt, as in YAML.',
  ),
  prepare: optional(
    code('(node, settings) => promise'),
    'Is called once when all nodes are ready, for example to create tables.',
  ),
  leader: optional(
    code('(node, settings) => promise'),
    'Returns whether the node is the leader. A leader may return `{ term }` instead of true.',
  ),
  digest: optional(
    code('(node, settings) => promise'),
    'Returns `{ applied, hash }`: the index of the last applied log entry, and a hash of the state.',
    'Use a `bigint` for numbers from 2⁵³ on.',
  ),
  localRead: optional(
    code('(node, settings, key) => promise'),
    "Reads a key from the node's own copy. It needs `agreeSeconds`.",
  ),
  promises: optional(
    code('(settings) => model'),
    'Returns the consistency model that the system promises for transactions (default: `strict-serializable`).',
  ),
  workloads: required(
    byName(code('(node, settings) => session'), '{ register: openSession }'),
    'A client for each workload, such as `register`.',
    'A client may set its property `revision` after each operation.',
  ),
  actions: optional(
    actions,
    'What operators do to a running node, with a function for each action.',
    'It gets the node, the settings and `{ other, run, signal }`, and has succeeded unless it throws or returns false. `run(script)` runs a shell command, and `signal` aborts when the attempt is over.',
  ),
  members: optional(
    fields(memberKeys, unknownKey(memberKeys)),
    'How a node is removed from the cluster and added again.',
  ),
  reconfigure: optional(
    fields(reconfigureKeys, unknownKey(reconfigureKeys)),
    'How one request changes all members and quorums. New nodes start before it, with the old quorums.',
  ),
  customFaults: optional(faults, 'Your own faults, for `--nemesis NAME`.'),
  customWorkloads: optional(workloads, 'Your own workloads. Their clients are in `workloads`, under the same names.'),
};

/** The keys of commands and clients in a module, where they are functions. ../definition.ts has their types. */
export const moduleKeys: Readonly<Record<keyof DefinitionFunctions, is.Schema>> = {
  ...topKeys,
  roles: rolesKey(
    { ...topKeys, ready: optional(readyCode, readyMeaning) },
    ['command', 'process', 'environment', 'files', 'once', 'prepare', 'ready', 'leader', 'members', 'progress'],
    'A function finds the name of its role in `node.role`, and the nodes of each role in `node.roles`. A process reaches the node `db` at `node.peers.db`.',
    "A role that does not listen has to say `port: 'none'`.",
    'In a container, `process` does not replace a missing `command`, and `data` has no default. The `files` of a role replace those of the top level.',
    '`prepare` of a role is called once, with its first node, when the role is ready.',
  ),
};
