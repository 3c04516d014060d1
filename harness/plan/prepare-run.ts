import { consistencyModel, ModelError } from '#checker';
import {
  decimalNumber,
  durationMs,
  oneOf,
  paddedBytesMin,
  seededRng,
  sizeBytes,
  suggestion,
  UsageError,
  wholeNumber,
} from '#foundation';
import {
  clockModeFor,
  type FaultNames,
  FaultPlanError,
  kindsIn,
  parseFaultSpecs,
  partsOf,
  planSchedule,
  zonesOfRun,
} from '#nemesis';
import type { ClockMode, FaultKind, QuorumFamily, QuorumSystem } from '#ports';
import type { AppendOptions } from '#workloads';
import { environmentNames } from './environment-names.ts';
import { appendDefaults, type RunPlan, workloadNames } from './run-plan.ts';
import { type RunRequest, runDefaults } from './run-request.ts';
import { type Scenario, scenarios } from './scenarios.ts';

/**
 * Options of the command line. They override those of the scenario, which override the defaults. `linkDelaysFor`: the delays of a file that
 * `--link-delay` names; absent: it is a time.
 */
export type AskedRun = Partial<RunRequest> &
  Pick<RunRequest, 'seed'> &
  Readonly<{ linkDelaysFor?: (nodes: readonly string[], zones: Zones) => readonly (readonly number[])[] }>;

type Zones = NonNullable<FaultNames['zones']>;

/** The system's part of a run's plan. `Own`: the fields that it adds to the plan. */
export type PlannedSystem<Own> = Readonly<{
  nodes: readonly string[];
  quorums: QuorumFamily;
  /** The quorums as data, if they can be changed while the system runs. */
  changeableQuorums?: QuorumSystem;
  own: Own;
  /** Defaults that replace those of `run`, even if all faults are quorum faults. */
  defaults?: Partial<RunRequest>;
  quorumFaultDefaults?: Partial<RunRequest>;
  /** Options of the workload `append` that replace `appendDefaults`. */
  append?: AppendOptions;
  /** The consistency model that the system promises for transactions; absent: strict-serializable. */
  consistency?: string;
  /** The maximum number of simulated nodes; null: the system cannot be simulated. */
  simulatedNodesMax: number | null;
  /** Its zones, or their names and sizes as in `--zones`. */
  zones?: FaultNames['zones'] | string;
  /** The custom faults of its definition, each with the reason why it cannot work in this run, or null. */
  ownFaults?: Readonly<Record<string, string | null>>;
  /** Whether the first partition cuts nodes off completely (default: false). */
  isolatesFirst?: boolean;
  /** The kinds of fault that the system does not support, with the reason. */
  refusedFaults?: Readonly<Partial<Record<FaultKind, string>>>;
  /** The workloads for which there are clients. */
  workloads: readonly string[];
  /** Unsupported operations, such as `cas` (default: none). */
  without?: readonly string[];
  /** Whether its nodes report the leader (default: true). */
  hasLeader?: boolean;
  /** Whether an operation that is sent twice with the same id takes effect once. */
  canResend: boolean;
}>;

/**
 * Turns a request into a plan: checks every option, lets the system plan its part, and draws the fault schedule from the seed.
 * Pure: starts nothing.
 * @throws UsageError for the first invalid option
 */
export function prepareRun<Asked extends AskedRun, Own extends object>(
  scenarioName: string,
  asked: Asked,
  planSystem: (given: Partial<Asked>) => PlannedSystem<Own>,
  ownScenarios: readonly Scenario[] = [],
): RunPlan & Own {
  const scenario = scenarioNamed(scenarioName, [...scenarios, ...ownScenarios]);
  const given = { ...scenario.options, ...withoutUndefined(asked) };
  const system = planSystem(given);
  const { nodes, quorums, own } = system;
  const paced = isAlongQuorums(given.nemesis ?? runDefaults.nemesis) ? system.quorumFaultDefaults : {};
  const request: RunRequest = { ...runDefaults, ...system.defaults, ...paced, ...given, seed: asked.seed };
  const seed = wholeNumber('--seed', request.seed, 0, Number.MAX_SAFE_INTEGER);
  const pipeline = wholeNumber('--pipeline', request.pipeline, 1, pipelineMax);
  const concurrency = pipeline * clients(request.concurrency, nodes.length);
  const timeLimitMs = wholeMs('--time-limit', request.timeLimit);
  const nemesisIntervalMs = wholeMs('--nemesis-interval', request.nemesisInterval);
  const askedClock = request.clock === undefined ? null : oneOf('--clock', request.clock, ['wall', 'rate']);
  const workload = workloadNamed(request.workload, system);
  if (workload === 'append' && request.values !== runDefaults.values) {
    throw new UsageError(`--values applies only to registers; appended values are always ${runDefaults.values}.`);
  }
  if (pipeline > 1) refusePipeline(workload, system);
  const zones = zonesOfRun(request.zones, nodes, system.zones);
  const faults = drawFaults(request.nemesis, {
    zones,
    nodes,
    quorums,
    changeable: system.changeableQuorums ?? null,
    ownFaults: system.ownFaults ?? {},
    isolatesFirst: system.isolatesFirst ?? false,
    timeLimitMs,
    nemesisIntervalMs,
    askedClock,
    hasLeader: system.hasLeader ?? true,
    seed,
  });
  refuseFaults(faults.schedule, system);
  return {
    version: 1,
    scenario: scenario.name,
    environment: environmentFor(request.environment, system),
    seed,
    nodes,
    ...own,
    workload,
    register: {
      keysInUse: Math.max(1, Math.floor(concurrency / clientsPerKey)),
      opsPerKey,
      values: oneOf('--values', request.values, ['unique', 'repeated']),
      ...skewedKeys(request.keys, workload),
      ...(system.without?.includes('cas') === true && { hasCas: false }),
    },
    append: system.append ?? appendDefaults,
    ...valueBytes(request.valueSize, workload),
    ...consistencyOf(workload, request, system),
    resendFraction: resendFraction(request.resend, system),
    ratePerSecond: ratePerSecond(request.rate),
    concurrency,
    ...(pipeline > 1 && { pipeline }),
    opTimeoutMs: wholeMs('--op-timeout', request.opTimeout),
    timeLimitMs,
    nemesis: request.nemesis,
    nemesisIntervalMs,
    ...faults,
    ...(zones.length > 0 && { zones: Object.fromEntries(zones.map((zone) => [zone.name, zone.nodes])) }),
    ...linkDelays(request.linkDelay, nodes, zones, asked),
  };
}

function scenarioNamed(name: string, all: readonly Scenario[]): Scenario {
  const scenario = all.find((candidate) => candidate.name === name);
  if (scenario !== undefined) return scenario;
  const known = all.map((candidate) => candidate.name);
  throw new UsageError(`unknown scenario "${name}"; ${suggestion(name, known)} Run "ballotproof list".`);
}

function workloadNamed(name: string, { workloads: offered }: PlannedSystem<unknown>): RunPlan['workload'] {
  const workload = oneOf('--workload', name, [...new Set([...workloadNames, ...offered])]);
  if (offered.includes(workload)) return workload;
  throw new UsageError(`--workload ${workload}: this system has clients only for ${offered.join(', ')}.`);
}

/** The consistency model for transactions: the requested one, or else the one that the system promises. */
function consistencyOf(
  workload: RunPlan['workload'],
  { consistency: asked }: RunRequest,
  { consistency: promised }: PlannedSystem<unknown>,
): Pick<RunPlan, 'consistency'> {
  if (workload !== 'append' && workload !== 'rw-register') {
    if (asked === undefined) return {};
    throw new UsageError(
      `--consistency applies only to transactions, not to the workload ${workload}; use "run append" or "run rw-register".`,
    );
  }
  const name = asked ?? promised;
  if (name === undefined) return {};
  try {
    return { consistency: consistencyModel(name) };
  } catch (error) {
    if (error instanceof ModelError) throw new UsageError(`--consistency: ${error.message}`);
    throw error;
  }
}

function refuseFaults(schedule: RunPlan['schedule'], { refusedFaults = {} }: PlannedSystem<unknown>): void {
  for (const kind of new Set(schedule.flatMap(({ plan }) => kindsIn(plan)))) {
    const reason = refusedFaults[kind];
    if (reason !== undefined) throw new UsageError(`--nemesis: ${kind} faults are not supported here: ${reason}.`);
  }
}

function resendFraction(text: string, { canResend }: PlannedSystem<unknown>): number {
  const fraction = decimalNumber('--resend', text.replace(/(?<=.)%$/, ''), { min: 0, max: 100, unit: 'percent' }) / 100;
  if (canResend || fraction === 0) return fraction;
  throw new UsageError('--resend: the system would execute a resent operation twice.');
}

/** Clients per register: enough for overlapping operations, but few enough to keep the checker's search small. */
const clientsPerKey = 3;
const opsPerKey = 300;

/** A node sends up to 512 values to another in one frame of at most 16 MB. */
const valueBytesMax = 16_384;
const pipelineMax = 100;
const clientsMax = 10_000;
const linkDelayMsMax = 10_000;

function withoutUndefined<Asked extends object>(asked: Asked): Partial<Asked> {
  return Object.fromEntries(Object.entries(asked).filter(([, value]) => value !== undefined)) as Partial<Asked>;
}

function environmentFor(
  name: string,
  { nodes, simulatedNodesMax }: Pick<PlannedSystem<unknown>, 'nodes' | 'simulatedNodesMax'>,
): string {
  const environment = oneOf('--environment', name, environmentNames);
  if (environment !== 'sim') return environment;
  if (simulatedNodesMax === null) {
    throw new UsageError('--environment sim runs only the built-in node; use --environment docker.');
  }
  if (nodes.length <= simulatedNodesMax) return environment;
  throw new UsageError(
    `--environment sim takes at most ${simulatedNodesMax} nodes, not ${nodes.length}; use --environment process.`,
  );
}

/** As in Jepsen, `2n` means twice the number of nodes. */
function clients(text: string, nodeCount: number): number {
  const perNode = /^(\d+)n$/.exec(text)?.[1];
  const count = perNode === undefined ? text : String(Number(perNode) * nodeCount);
  return wholeNumber('--concurrency', count, 1, clientsMax);
}

function skewedKeys(text: string, workload: string): Pick<RunPlan['register'], 'keys'> {
  const keys = oneOf('--keys', text, ['even', 'skewed']);
  if (keys === 'even') return {};
  if (hasRegisters(workload)) return { keys };
  throw new UsageError(`--keys applies only to registers, not to the workload ${workload}.`);
}

function hasRegisters(workload: string): boolean {
  return workload.split(',').includes('register');
}

function refusePipeline(workload: string, { canResend }: PlannedSystem<unknown>): void {
  if (!canResend) {
    throw new UsageError('--pipeline: the clients of this system wait for each answer; use a higher --concurrency.');
  }
  if (workload.split(',').includes('lock')) {
    throw new UsageError(
      '--pipeline does not work with the workload lock: the holder of a lock waits for each answer.',
    );
  }
}

function valueBytes(text: string | undefined, workload: string): Pick<RunPlan, 'valueBytes'> {
  if (text === undefined) return {};
  if (!hasRegisters(workload)) {
    throw new UsageError(`--value-size applies only to registers, not to the workload ${workload}.`);
  }
  return {
    valueBytes: sizeBytes('--value-size', text, { bare: 'bytes', minBytes: paddedBytesMin, maxBytes: valueBytesMax }),
  };
}

function ratePerSecond(text: string): RunPlan['ratePerSecond'] {
  if (text === 'max') return text;
  return decimalNumber('--rate', text.replace(/(?<=.)\/s$/, ''), {
    min: 0,
    max: 100_000,
    unit: 'operations per second',
    word: 'max',
  });
}

function wholeMs(option: string, text: string): number {
  return Math.round(durationMs(option, text, { bare: 'seconds' }));
}

/** The delay of all links, or of each. */
function linkDelays(
  text: string,
  nodes: readonly string[],
  zones: Zones,
  { linkDelaysFor }: AskedRun,
): Pick<RunPlan, 'linkDelayMs' | 'linkDelaysMs'> {
  if (linkDelaysFor !== undefined) return { linkDelayMs: 0, linkDelaysMs: linkDelaysFor(nodes, zones) };
  return { linkDelayMs: durationMs('--link-delay', text, { bare: 'milliseconds', minMs: 0, maxMs: linkDelayMsMax }) };
}

/** Whether all faults are quorum faults. Such a run has its own defaults. */
function isAlongQuorums(nemesis: string): boolean {
  return nemesis.split(',').every((entry) => /^\s*quorum(:|\s*$)/.test(entry));
}

function withUsageErrors<T>(act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof FaultPlanError) throw new UsageError(`--nemesis: ${error.message}`); // contains the cause
    throw error;
  }
}

type FaultRequest = Readonly<{
  zones: Zones;
  nodes: readonly string[];
  quorums: QuorumFamily;
  changeable: QuorumSystem | null;
  ownFaults: Readonly<Record<string, string | null>>;
  isolatesFirst: boolean;
  timeLimitMs: number;
  nemesisIntervalMs: number;
  askedClock: ClockMode | null;
  hasLeader: boolean;
  seed: number;
}>;

function drawFaults(
  text: string,
  { ownFaults, zones, nemesisIntervalMs: intervalMs, askedClock, seed, ...cluster }: FaultRequest,
): Pick<RunPlan, 'clock' | 'faultKinds' | 'schedule'> {
  return withUsageErrors(() => {
    const specs = parseFaultSpecs(text, cluster.nodes, { ownFaults: Object.keys(ownFaults), zones });
    for (const spec of specs.flatMap(partsOf)) {
      const objection = spec.kind === 'own' ? (ownFaults[spec.name] ?? null) : null;
      if (objection !== null) throw new FaultPlanError(`"${spec.text}": ${objection}.`);
    }
    const clock = clockModeFor(specs.flatMap(partsOf), askedClock);
    const rng = seededRng(seed).fork('schedule');
    return {
      clock,
      faultKinds: [...new Set(specs.map(({ kind }) => kind))],
      schedule: planSchedule({ ...cluster, specs, intervalMs, clockMode: clock, rng }),
    };
  });
}
