import * as z from 'zod/mini';
import { is, keyName } from '#harness/yaml';
import type { DefinitionFunctions } from '../definition.ts';
import { claimsFile, memberData } from './data-keys.ts';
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
  parse: optional(code('(line) => claims'), 'Reads one line (default: JSON).'),
  id: optional(code('(node) => name'), 'The name of a node among voters.'),
};

const attempt = code('(node, settings, tools) => promise');
const actionKeys = {
  perform: required(attempt, 'Makes one attempt.'),
  at: optional(word('leader'), 'As in YAML.'),
};
const actions = byName(either(attempt, fields(actionKeys, unknownKey(actionKeys))), '{ compact: compactLog }');

const memberKeys = { remove: required(attempt, 'As in YAML.'), add: optional(attempt, 'As in YAML.'), ...memberData };

const faultStep = code('(control, victims) => promise');
// A fault may keep its state in other keys.
const faults = byName(
  z.looseObject(
    {
      inject: required(faultStep, 'Starts the fault.'),
      probe: required(faultStep, 'Observes it: `{ isInForce, evidence }`.'),
      heal: required(faultStep, 'Undoes it.'),
      objection: optional(code('(settings) => text'), 'Why it cannot work, or null.'),
      needsContainers: optional(is.flag, 'Default: true.'),
    },
    `"${keyName}" has to be an object with "inject", "probe" and "heal".`,
  ),
  '{ stutter: defineFault({ ... }) }',
);

const workloads = byName(
  fields({
    next: required(code('(number, random) => operation'), 'The next operation.'),
    operations: optional(byName(z.unknown(), '{ read: rules }'), 'The rules of its operations.'),
    final: optional(is.items(z.unknown()), 'Operations after the last heal.'),
    check: required(either(code('(history) => verdict'), text), 'A function, or a model of `check --model`.'),
    plant: optional(code('(history, random) => history'), 'Plants a violation that `check` must find.'),
  }),
  '{ tickets: defineWorkload({ ... }) }',
);

/** The keys of commands and clients in a module, where they are functions. ../definition.ts has their types. */
export const moduleKeys: Readonly<Record<keyof DefinitionFunctions, is.Schema>> = {
  command: optional(code('(node, settings, occasion) => text'), 'As in YAML.'),
  process: optional(code('(node, settings, occasion) => text'), 'As in YAML.'),
  processes: optional(byName(code('(node, settings) => text'), '{ agent: agentCommand }'), 'As in YAML.'),
  environment: optional(code('(settings, node) => variables'), 'As in YAML.'),
  files: optional(code('(node, settings) => files'), 'As in YAML.'),
  claims: optional(either(word('log'), fields(claimKeys, unknownKey(claimKeys))), 'As in YAML.'),
  progress: optional(
    code('(node, settings) => text'),
    "A command that prints how far a stopped node's data got. After all died, the furthest starts first.",
  ),
  ready: required(code('(node, settings) => promise'), 'A function that says whether a node serves clients.'),
  prepare: optional(code('(node, settings) => promise'), 'Called once when all nodes are ready.'),
  leader: optional(code('(node, settings) => promise'), 'Whether the node leads. A leader may return `{ term }`.'),
  digest: optional(code('(node, settings) => promise'), "The node's own state: `{ applied, hash }`."),
  localRead: optional(code('(node, settings, key) => promise'), 'As in YAML.'),
  promises: optional(code('(settings) => model'), 'The consistency of `append` (default: `strict-serializable`).'),
  workloads: required(
    byName(code('(node, settings) => session'), '{ register: openSession }'),
    'A client for each workload, such as `register`.',
  ),
  actions: optional(actions, 'As in YAML.'),
  members: optional(fields(memberKeys, unknownKey(memberKeys)), 'As in YAML.'),
  customFaults: optional(faults, 'Faults for `--nemesis NAME`.'),
  ownFaults: optional(faults, 'The earlier name of `customFaults`.'),
  customWorkloads: optional(workloads, 'Workloads whose clients are in `workloads`.'),
  ownWorkloads: optional(workloads, 'The earlier name of `customWorkloads`.'),
};
