import { type Fingerprint, ScenarioByMessages, type SimScenario } from '#cluster-node/simulator';
import { isObject } from '#foundation';
import { type Contender, nodeNames, parseQuorumSystem, type QuorumSystem } from '#quorums';

// The old format of counterexamples, from before scenarios could express them. Users still have such files, and old runs store it in
// plan.json.

type Round = 1 | 2;
type Message = 'phase1a' | 'phase1b' | 'any' | 'propose' | 'phase2a' | 'phase2b';

/** One step of a schedule, version 1. */
export type ScheduleStep =
  | Readonly<{ kind: 'begin'; round: Round; roundKind: 'classic' | 'fast'; coordinator: string }>
  | Readonly<{
      kind: 'deliver';
      message: Message;
      round: Round;
      value: Contender | null;
      from: readonly string[];
      to: readonly string[];
    }>
  | Readonly<{ kind: 'invoke' | 'answered'; contender: Contender; node: string }>
  | Readonly<{ kind: 'pick'; contender: Contender; coordinator: string }>
  | Readonly<{ kind: 'alarm'; coordinator: string }>;

/** A schedule of messages, version 1. */
export type ScheduleVersion1 = Readonly<{
  version: 1;
  system: QuorumSystem;
  nodes: readonly string[];
  onBrokenPick: 'stop' | 'choose';
  because: string;
  steps: readonly ScheduleStep[];
  fingerprint: Omit<Fingerprint, 'instance'>;
}>;

/** Converts a schedule to a scenario. A step's expectations about a node follow from the other steps. */
export function scenarioOfSchedule(schedule: ScheduleVersion1): SimScenario {
  const scenario = new ScenarioByMessages();
  const coordinators = new Map<Round, string>();
  for (const step of schedule.steps) {
    if (step.kind === 'begin') {
      coordinators.set(step.round, step.coordinator);
      scenario.beginRound(step.coordinator, step.roundKind);
    }
    if (step.kind === 'invoke') scenario.ask(step.contender, step.node);
    if (step.kind !== 'deliver') continue;
    const { message: kind, from, to, value: contender, round } = step;
    const coordinator = kind === 'propose' ? null : (coordinators.get(round) ?? null);
    scenario.release({ kind, from, to, coordinator, contender });
  }
  // played by the rules of version 1
  return { ...scenario.build(schedule), version: 1 };
}

/** Parses the schedule in a file. @throws ScheduleError or QuorumSettingError */
export function parseSchedule(value: unknown): ScheduleVersion1 {
  const keys = ['version', 'system', 'nodes', 'onBrokenPick', 'because', 'steps', 'fingerprint'];
  const {
    version,
    system: written,
    nodes: named,
    onBrokenPick,
    because,
    steps,
    fingerprint,
  } = record(value, 'the file', keys);
  if (version !== 1) throw new ScheduleError('"version" has to be 1');
  const system = parseQuorumSystem(written);
  const nodes = nodeNames(system);
  if (JSON.stringify(named) !== JSON.stringify(nodes)) {
    throw new ScheduleError(`"nodes" has to name the nodes of the system: ${nodes.join(', ')}`);
  }
  const parsed = list(steps, 'steps').map((step, index) => parseStep(step, `step ${index + 1}`, nodes));
  if (parsed.length === 0) throw new ScheduleError('there are no steps');
  return {
    version: 1,
    system,
    nodes,
    onBrokenPick: oneOf(onBrokenPick, ['stop', 'choose'], 'onBrokenPick'),
    because: typeof because === 'string' ? because : 'read from a schedule file',
    steps: parsed,
    fingerprint: parseFingerprint(fingerprint, nodes),
  };
}

function parseStep(value: unknown, where: string, nodes: readonly string[]): ScheduleStep {
  const fields = record(value, where, stepKeys);
  const node = (key: string): string => oneOf(fields[key], nodes, `${where}: ${key}`);
  const kind = oneOf(fields['kind'], ['begin', 'deliver', 'invoke', 'answered', 'pick', 'alarm'], `${where}: kind`);
  switch (kind) {
    case 'begin': {
      const roundKind = oneOf(fields['roundKind'], roundKinds, `${where}: roundKind`);
      return { kind, round: round(fields['round'], where), roundKind, coordinator: node('coordinator') };
    }
    case 'deliver':
      return {
        kind,
        message: oneOf<Message>(fields['message'], messages, `${where}: message`),
        round: round(fields['round'], where),
        value: fields['value'] === null ? null : contender(fields['value'], `${where}: value`),
        from: members(fields['from'], `${where}: from`, nodes),
        to: members(fields['to'], `${where}: to`, nodes),
      };
    case 'invoke':
    case 'answered':
      return { kind, contender: contender(fields['contender'], `${where}: contender`), node: node('node') };
    case 'pick':
      return {
        kind,
        contender: contender(fields['contender'], `${where}: contender`),
        coordinator: node('coordinator'),
      };
    case 'alarm':
      return { kind, coordinator: node('coordinator') };
  }
}

function parseFingerprint(value: unknown, nodes: readonly string[]): ScheduleVersion1['fingerprint'] {
  const { chosen, alarm } = record(value, 'fingerprint', ['chosen', 'alarm']);
  return {
    chosen: list(chosen, 'fingerprint: chosen').map((one) => parseChosen(one, nodes)),
    alarm: alarm === null ? null : parseAlarm(alarm, nodes),
  };
}

function parseChosen(value: unknown, nodes: readonly string[]): Fingerprint['chosen'][number] {
  const where = 'fingerprint: chosen';
  const fields = record(value, where, ['contender', 'round', 'roundKind', 'coordinator', 'quorum']);
  return {
    contender: contender(fields['contender'], where),
    roundKind: oneOf(fields['roundKind'], roundKinds, where),
    coordinator: oneOf(fields['coordinator'], nodes, where),
    quorum: members(fields['quorum'], where, nodes),
  };
}

function parseAlarm(value: unknown, nodes: readonly string[]): NonNullable<Fingerprint['alarm']> {
  const where = 'fingerprint: alarm';
  const fields = record(value, where, ['coordinator', 'reporters']);
  return {
    coordinator: oneOf(fields['coordinator'], nodes, where),
    reporters: members(fields['reporters'], where, nodes),
  };
}

/** The allowed keys of each kind of step. */
const stepKeys = ['kind', 'round', 'roundKind', 'coordinator', 'message', 'value', 'from', 'to', 'contender', 'node'];
const roundKinds = ['classic', 'fast'] as const;
const messages = ['phase1a', 'phase1b', 'any', 'propose', 'phase2a', 'phase2b'] as const;

function contender(value: unknown, where: string): Contender {
  return oneOf<Contender>(value, ['x', 'y'], where);
}

function round(value: unknown, where: string): Round {
  if (value === 1 || value === 2) return value;
  throw new ScheduleError(`${where}: "round" has to be 1 or 2`);
}

function members(value: unknown, where: string, nodes: readonly string[]): readonly string[] {
  return list(value, where).map((name) => oneOf(name, nodes, where));
}

function oneOf<T extends string>(value: unknown, choices: readonly T[], where: string): T {
  const choice = choices.find((one) => one === value);
  if (choice === undefined)
    throw new ScheduleError(`${where} has to be one of ${choices.join(', ')}, not ${JSON.stringify(value)}`);
  return choice;
}

function list(value: unknown, where: string): readonly unknown[] {
  if (!Array.isArray(value)) throw new ScheduleError(`${where} has to be a list`);
  return value;
}

/** Rejects unknown keys instead of silently ignoring them. */
function record(value: unknown, where: string, keys: readonly string[]): Readonly<Record<string, unknown>> {
  if (!isObject(value)) throw new ScheduleError(`${where} has to be an object`);
  const unknown = Object.keys(value).find((key) => !keys.includes(key));
  if (unknown !== undefined)
    throw new ScheduleError(`${where} has an unknown key "${unknown}"; known: ${keys.join(', ')}`);
  return value;
}

/** An error in a schedule, with its location. */
export class ScheduleError extends Error {
  override readonly name = 'ScheduleError';
}
