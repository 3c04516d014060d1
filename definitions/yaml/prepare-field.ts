import { scriptQuoted } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { ClusterNode } from '#interfaces';
import type { Settings, SystemDefinition } from '../definition.ts';
import type { FirstStep } from '../nodes/first-steps.ts';
import { secretMarks, secretsAmong, withSecretVariables } from '../nodes/secrets.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import { actionText, otherValues, placeholdersOf, requestSender } from './action-fields.ts';
import { portCheck } from './awaited-ports.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { clientPort } from './client-port.ts';
import { proxyHoldMs } from './connected.ts';
import { placeholdersOfNode, withQuotedQuorums, type YamlSource } from './node-fields.ts';
import { containerPort, filledScript, nodeValues, placesOf } from './node-values.ts';
import { filled, type Placeholders, placeholdersIn } from './template.ts';

type GivenStep = NonNullable<YamlDefinition['prepare']>[number];

/** A step that is such a text is meant as a request, even if it has a mistake. Any other text is a command. */
const request = /^\s*(?:[A-Z]+\s|(?:get|put|post|patch|delete)\s|(?:https?:)?\/\S*$|$)/;

/** Makes functions from the key `prepare`. `ready`: that of the definition. @throws UsageError */
export function prepareField(
  source: YamlSource,
  ready: SystemDefinition['ready'],
): Pick<SystemDefinition, 'firstSteps'> {
  const { keys } = source;
  if (keys.prepare === undefined) return {};
  const checkPort = portCheck(source);
  const listens = async (at: ClusterNode, s: Settings): Promise<unknown> => {
    // The others need more of the first node than its port.
    if (keys.start === 'first-alone' && keys.ready !== undefined && at.index === 0) return ready(at, s);
    await checkPort(at, proxyHoldMs);
    return 'listening';
  };
  return { firstSteps: { listens, steps: prepareSteps(source) } };
}

/** The steps in `prepare` of a definition or a role. @throws UsageError */
export function prepareSteps(source: YamlSource): readonly FirstStep[] {
  const { keys, file } = source;
  return (keys.prepare ?? []).map((given, index) => stepOf(given, file.at('prepare', index), source));
}

function stepOf(given: GivenStep, place: YamlValue, source: YamlSource): FirstStep {
  const { keys } = source;
  const text =
    typeof given === 'string' ? { template: given, place, isCommand: !request.test(given) } : actionText(given, place);
  const { template, isCommand } = text;
  const at = typeof given === 'string' ? undefined : given.at;
  if (at === 'leader' && keys.leader === undefined)
    throw place.at('at').error('"at: leader" needs the key "leader"; add it, such as "leader: GET /status -> leader".');
  const known = [...placeholdersOfNode(keys), ...placeholdersOf(keys), 'otherAddress'];
  checkPlaceholders(text.place, template, isCommand ? known : [...known, 'requestId']);
  const namesOther = placeholdersIn(template).some((name) => /^other(Index|Number|Address)?$/.test(name));
  const step = {
    place: text.place.place,
    at,
    namesOther,
    isSlow: isCommand,
    namesAddress: /\{address}/.test(template),
  };
  if (!isCommand) {
    const send = requestSender(text, source);
    const mayPassOn = at === undefined && !namesOther;
    return {
      ...step,
      perform: (node, s, { other, signal }, started) =>
        send(node, s, { signal, mayPassOn, values: stepValues(source, { node, other, started }, s) }),
    };
  }
  const secretsOf = secretsAmong(keys.secrets ?? []);
  return {
    ...step,
    perform: (node, s, { other, run }, started) => {
      const secrets = secretsOf(s);
      const values = stepValues(source, { node, other, started }, { ...s, ...secretMarks(secrets) });
      const script = filledScript(template, values, source, 'peers' in started);
      // A container has these variables anyway.
      const variables = Object.entries((keys.roles !== undefined && 'peers' in started && keys.environment) || {})
        .filter(([name]) => /^[A-Za-z_]\w*$/.test(name))
        .map(([name, value]) => `export ${name}=${scriptQuoted(filled(value, values))}\n`);
      return run(withSecretVariables(variables.join('') + withQuotedQuorums(script, keys, s), secrets));
    },
  };
}

/** The placeholders mean the same as in the command of the node, so that a step can tell it the addresses of the others. */
function stepValues(
  source: YamlSource,
  { node, other, started }: Readonly<Record<'node' | 'other' | 'started', ClusterNode>>,
  s: Settings,
): Placeholders {
  const port = clientPort(
    (source.keys.roles === undefined ? source.keys.port : containerPort(source.keys, node.role ?? '')) ?? null,
    node,
  );
  const { hosts, formOf } = placesOf(started, port, source.keys);
  const otherAddress = formOf(other.name).replace('@', hosts[other.name] ?? '');
  return { ...otherValues(other), otherAddress, ...nodeValues(source, started, s, { port }) };
}
