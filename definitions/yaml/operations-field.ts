import { scriptQuoted } from '#foundation';
import type { YamlValue } from '#harness/plan';
import type { OperationRules, WorkloadDefinition } from '#interfaces';
import { checkByCommand } from '#workloads';
import type { SystemDefinition } from '../definition.ts';
import { inFolder } from '../nodes/in-folder.ts';
import { promisesRecovery } from '../recovery-keys.ts';
import type { YamlDefinition } from '../schema/key-types.ts';
import { ownWorkloadName } from '../workload-definition.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import { clientCommand } from './client-command.ts';
import { drawsIn, filledValue, givenValues } from './drawn-values.ts';
import { onlyRequest } from './http-client.ts';
import type { YamlSource } from './node-fields.ts';
import type { Clients } from './probe.ts';
import type { RequestLine } from './request-line.ts';
import { filled, textsIn } from './template.ts';

type Given = Exclude<NonNullable<YamlDefinition['operations']>[string], string>;

/** `line` null: it goes to the client program. */
type Drawing = Readonly<{ line: RequestLine | null; next: WorkloadDefinition['next'] }>;

const withinSecondsDefault = 30;

/** The workload of the key `operations`, and its client. Null: the definition has none. @throws UsageError */
export function operationsField(
  { keys, file }: YamlSource,
  clients: Clients,
): Pick<SystemDefinition, 'workloads' | 'customWorkloads'> | null {
  if (keys.operations === undefined) return null;
  const place = file.at('operations');
  const all = Object.entries(keys.operations).map(([f, written]) => {
    const given: Given = typeof written === 'string' ? { request: written } : written;
    const { read: isRead = false, weight = 1, statusBelow } = given;
    const { line, next } = (given.request === undefined ? toProgram : asRequest)(f, given, place.at(f), clients);
    if (keys.deduplicates === true && !isRead && line !== null && !/\{(requestId|unique)/.test(JSON.stringify(line)))
      throw place.at(f).error('"deduplicates" needs {requestId} or {unique} in each request that is no read; add it.');
    if (statusBelow !== undefined && (!isRead || line?.part !== null))
      throw place
        .at(f, 'statusBelow')
        .error('"statusBelow" needs "read: true", and a request without "->"; remove it.');
    return { f, isRead, weight, statusBelow, line, next };
  });
  if (all.length === 0) throw place.error('"operations" is empty; add one, such as "pay: POST /pay/{unique}".');
  if (keys.eventually === undefined && !promisesRecovery(keys))
    throw place.error(
      '"operations" need a check; add one, such as "eventually: python3 check.py {history}", or "promisesRecovery: true" to test only for crashes and recovery.',
    );
  const requests = all.flatMap(({ line, ...one }) => (line === null ? [] : { ...one, line }));
  if (requests.length > 0 && requests.length < all.length)
    throw place.error('either all operations are requests, or all go to the client program; choose one of them.');
  const [first] = requests;
  const { http, program } = clients;
  const open =
    first === undefined
      ? program?.(ownWorkloadName)
      : http.opener({ ...onlyRequest(first.line), operations: new Map(requests.map((one) => [one.f, one])) });
  if (open === undefined)
    throw place.error('an operation without "request" goes to the client program; add "request", or the key "client".');
  const deck = all.flatMap((one) => Array.from({ length: one.weight }, () => one));
  const rulesOf = ({ isRead, line, statusBelow }: (typeof all)[number]): OperationRules => ({
    access: isRead ? 'read' : 'write',
    records: 'response',
    ...(statusBelow !== undefined && { answersStatus: true }),
    ...(isRead && line !== null && { request: `${line.method} ${line.target.replace(/\?.*/, '')}` }),
  });
  const workload: WorkloadDefinition = {
    next: (number, rng) => rng.pick(deck).next(number, rng),
    operations: Object.fromEntries(all.map((one) => [one.f, rulesOf(one)])),
    check: checkByCommand,
  };
  return { workloads: { [ownWorkloadName]: open }, customWorkloads: { [ownWorkloadName]: workload } };
}

/** The key `eventually`. @throws UsageError */
export function eventuallyField(source: YamlSource): Pick<SystemDefinition, 'finalCheck'> {
  const { eventually, operations } = source.keys;
  if (eventually === undefined) return {};
  const { command, within = withinSecondsDefault } =
    typeof eventually === 'string' ? { command: eventually } : eventually;
  const commandOf = clientCommand(source, source.file.at('eventually', 'command'), command, 'history');
  return {
    finalCheck: {
      script: (at, s, history) =>
        `exec <${scriptQuoted(history)}\n${inFolder(source.folder, commandOf(at, s, history))}`,
      withinMs: within * 1000,
      workload: operations === undefined ? null : ownWorkloadName,
    },
  };
}

/** The value of the operation has all that was drawn, so that the session can make the request from it. */
function asRequest(f: string, given: Given, place: YamlValue, { http }: Clients): Drawing {
  const { request = '', headers = {} } = given;
  if (given.key !== undefined || given.value !== undefined)
    throw place.error('"key" and "value" are for a client program; write their placeholders into the request.');
  const line = http.parse({ request, headers }, place, drawsIn(textsIn([request, headers]), place).known);
  // A session fills the texts in this order.
  const { draws } = drawsIn(textsIn([line.target, line.headers, line.body, line.expected]), place);
  return {
    line,
    next: (number, rng) => {
      const values = draws.map((draw) => draw(number, rng));
      return { f, value: values.length > 1 ? values : (values[0] ?? null) };
    },
  };
}

function toProgram(f: string, { key, value = null, headers }: Given, place: YamlValue): Drawing {
  if (headers !== undefined) throw place.at('headers').error('"headers" need a "request"; add it, or remove them.');
  // YAML reads a placeholder without quotes as a map.
  const [, bare] = /\{"((?:unique|shared|random)(?::[^"]*)?)":null/.exec(JSON.stringify(value)) ?? [];
  if (bare !== undefined) throw place.at('value').error(`a placeholder needs quotes here; write "{${bare}}".`);
  const texts = textsIn([key, value]);
  const { draws, known } = drawsIn(texts, place);
  for (const text of texts) checkPlaceholders(place, text, known);
  return {
    line: null,
    next: (number, rng) => {
      const values = givenValues(draws.map((draw) => draw(number, rng)));
      return { f, ...(key !== undefined && { key: filled(key, values) }), value: filledValue(value, values) };
    },
  };
}
