import { isObject, JsonReader } from '#foundation';

type FileError = new (message: string) => Error;
type Fields = Readonly<Record<string, unknown>>;

/** The time between two steps of a schedule. */
const stepMs = 10;
const contenders = ['x', 'y'] as const;
const stepKinds = ['begin', 'deliver', 'invoke', 'answered', 'pick', 'alarm'] as const;
const stepKeys = ['kind', 'round', 'roundKind', 'coordinator', 'message', 'value', 'from', 'to', 'contender', 'node'];
const scheduleKeys = ['version', 'system', 'nodes', 'onBrokenPick', 'because', 'steps', 'fingerprint'];

/**
 * The JSON of a scenario of any release, for the parser of today's. Version 1 had the same fields, but other rules for the nodes. Before
 * scenarios could express a counterexample, it was stored as a schedule of messages.
 * @throws FileError for a mistake in a schedule
 */
export function upgradeScenario(stored: unknown, FileError: FileError): unknown {
  if (!isObject(stored)) return stored;
  if ('steps' in stored) return scenarioOfSchedule(new JsonReader(stored, 'the schedule', FileError));
  return stored['version'] === 1 ? { ...stored, version: 2 } : stored;
}

/** A message arrives only if a step delivers it. The steps that only expect something of a node follow from the others. */
function scenarioOfSchedule(schedule: JsonReader): Fields {
  const field = schedule.fields(scheduleKeys);
  field('version').oneOf([1]);
  const nodes = field('nodes').list((node) => node.text());
  const steps = field('steps').list((step) => step.fields(stepKeys));
  if (steps.length === 0) field('steps').refuse('a list of at least one step');
  const [operations, faults, messages]: [Fields[], Fields[], Fields[]] = [[], [], []];
  const coordinators = new Map<number, string>();
  let atMs = 0;
  for (const step of steps) {
    const kind = step('kind').oneOf(stepKinds);
    if (kind !== 'begin' && kind !== 'invoke' && kind !== 'deliver') continue;
    atMs += stepMs;
    if (kind === 'invoke') {
      const contender = step('contender').oneOf(contenders);
      const operation = { f: 'cas', key: 'contested', value: [null, contender] };
      operations.push({ atMs, client: contender === 'y' ? 1 : 2, node: step('node').oneOf(nodes), ...operation });
      continue;
    }
    const round = step('round').oneOf([1, 2]);
    if (kind === 'deliver') {
      const action = { kind: 'hold', untilMs: atMs };
      messages.push(...matchesOf(step, nodes, coordinators.get(round)).map((match) => ({ match, action })));
      continue;
    }
    const node = step('coordinator').oneOf(nodes);
    coordinators.set(round, node);
    faults.push({ atMs, kind: 'begin-round', node, roundKind: step('roundKind').value });
  }
  const endMs = atMs + 3 * stepMs;
  return {
    version: 2,
    because: field('because').value ?? 'read from a schedule file',
    seed: 1,
    system: field('system').value,
    reads: 'log',
    onBrokenPick: field('onBrokenPick').value,
    roundsBy: 'request',
    mutant: null,
    network: { delayMinMs: 1, delayMaxMs: 1, straggling: 0, lost: 0, duplicated: 0 },
    disk: { syncMinMs: 1, syncMaxMs: 1 },
    clockRates: {},
    operations,
    faults,
    messages: [...messages, { match: { untilMs: endMs }, action: { kind: 'drop' } }],
    healAtMs: endMs,
    settleMs: 100,
    lostForGood: [],
  };
}

/** The messages that a step delivers. `owner`: the coordinator of its round, if that has begun. */
function matchesOf(step: (key: string) => JsonReader, nodes: readonly string[], owner?: string): readonly Fields[] {
  const { value: kind } = step('message');
  const about = {
    ...(kind !== 'propose' && owner !== undefined && { round: { owner } }),
    ...(step('value').value !== null && { writes: step('value').oneOf(contenders) }),
  };
  const listed = (key: string): readonly string[] => step(key).list((node) => node.oneOf(nodes));
  return listed('from').flatMap((from) =>
    listed('to').flatMap((to) => (to === from ? [] : { kind, from, to, ...about })),
  );
}
