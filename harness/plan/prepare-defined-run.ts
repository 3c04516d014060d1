import { durationIn, oneOf, suggestion, UsageError, wholeNumber } from '#foundation';
import { clientsSender } from '#nemesis';
import {
  canRunInContainers,
  type LoadedDefinition,
  neededQuorums,
  ownFaultsOf,
  type PlannedDefinition,
} from '#systems';
import { type AskedRun, type PlannedSystem, prepareRun } from './prepare-run.ts';
import { type RunPlan, warmUpMs } from './run-plan.ts';
import { runDefaults } from './run-request.ts';

/** The options of `run` for a defined system. `set`: `key=value` each. */
export type AskedDefinedRun = AskedRun & Readonly<{ nodes?: string; set?: readonly string[]; image?: string }>;

/** `nodes`: the names of nodes that are defined elsewhere. */
export type DefinitionToRun = LoadedDefinition & Readonly<{ nodes?: readonly string[] | null }>;

const nodesMax = 31;

/** The plan of a run of a defined system. Pure: starts nothing. @throws UsageError for the first invalid option */
export function prepareDefinedRun(scenario: string, asked: AskedDefinedRun, loaded: DefinitionToRun): RunPlan {
  const own = Object.keys(loaded.definition.ownWorkloads ?? {});
  const ownScenarios = own.map((name) => ({ name, description: '', options: { workload: name } }));
  return { ...prepareRun(scenario, asked, (given) => planned(given, loaded), ownScenarios), warmUpMs };
}

function planned(
  given: Partial<AskedDefinedRun>,
  { name, source, definition, nodes: foreign = null }: DefinitionToRun,
): PlannedSystem<Readonly<{ system: PlannedDefinition }>> {
  const nodes = foreign === null ? numberedNodes(given.nodes ?? String(definition.nodes)) : asDefined(foreign, given);
  const {
    needs,
    alarms = [],
    leader,
    workloads,
    settings = {},
    data = [],
    promises,
    load = {},
    without = [],
  } = definition;
  const { lists, ...pace } = load;
  const set = chosenSettings(given.set ?? [], definition, name);
  const hasLeader = leader !== undefined;
  if (!hasLeader && /@leader\b/.test(given.nemesis ?? '')) {
    throw new UsageError(`--nemesis: ${name} does not report its leader, so faults cannot target the leader.`);
  }
  refuseOldData(given.workload, { name, definition });
  refuseEnvironment(given.environment, { name, definition });
  const isProcess = given.environment === 'process';
  if (foreign !== null) refuseLinkDelay(given, name);
  return {
    nodes,
    quorums: neededQuorums(nodes.length, needs),
    own: {
      system: {
        name,
        source,
        set,
        image: given.image ?? null,
        ...(foreign !== null && { isForeign: true }),
        needs: needs ?? null,
        alarms,
        hasLeader,
        promisesRecovery: definition.promisesRecovery === true,
        hasOwnWorkload: Object.hasOwn(definition.ownWorkloads ?? {}, given.workload ?? ''),
        ...(definition.failStatuses !== undefined && { failStatuses: definition.failStatuses }),
      },
    },
    defaults: { ...pace, resend: '0' },
    ...(lists !== undefined && { append: lists }),
    ...(promises !== undefined && { consistency: promises({ ...settings, ...set }) }),
    ownFaults: ownFaultObjections(definition, { ...settings, ...set }, isProcess),
    isolatesFirst: true,
    ...(definition.zones !== undefined && { zones: definition.zones }),
    simulatedNodesMax: null,
    refusedFaults: {
      clock: `the clocks of ${name} cannot be changed`,
      quorum: `${name} has no configurable quorums`,
      ...(foreign !== null && {
        link: `the networks of ${name} are defined elsewhere, so its packets cannot be relayed`,
      }),
      ...((isProcess || !canRunInContainers(definition)) && {
        link: `only packets between containers can be relayed; run ${name} with --environment docker`,
      }),
      ...diskRefusals(data, foreign === null ? null : `the nodes of ${name} are defined elsewhere`, name),
      ...(isProcess && sameForDisks(`processes of ${name} have no dedicated disks; use --environment docker`)),
    },
    workloads: Object.keys(workloads),
    without,
    hasLeader,
    canResend: false,
  };
}

function ownFaultObjections(
  definition: LoadedDefinition['definition'],
  settings: Readonly<Record<string, string>>,
  isProcess: boolean,
): Readonly<Record<string, string | null>> {
  const hasContainers = !isProcess && canRunInContainers(definition);
  return Object.fromEntries(
    Object.entries(ownFaultsOf(definition)).map(([name, fault]) => [
      name,
      hasContainers ? (fault.objection?.(settings) ?? null) : 'this fault needs containers; use --environment docker',
    ]),
  );
}

function refuseLinkDelay({ linkDelay = '0' }: Partial<AskedDefinedRun>, name: string): void {
  if (durationIn(linkDelay, 1) === 0) return;
  throw new UsageError(
    `--link-delay: the networks of ${name} are defined elsewhere, so its links cannot be delayed; leave it out.`,
  );
}

function diskRefusals(
  data: readonly string[],
  foreign: string | null,
  name: string,
): Pick<NonNullable<PlannedSystem<unknown>['refusedFaults']>, 'power' | 'disk'> {
  if (foreign !== null) return sameForDisks(`${foreign}, so their disks cannot be made to fail`);
  return data.length === 0 ? sameForDisks(`the definition of ${name} does not list its data directories`) : {};
}

function sameForDisks(reason: string): Readonly<{ power: string; disk: string }> {
  return { power: reason, disk: reason };
}

function numberedNodes(count: string): readonly string[] {
  return Array.from({ length: wholeNumber('--nodes', count, 1, nodesMax) }, (_, index) => `n${index + 1}`);
}

/** @throws UsageError when the definition has no nodes for the requested environment */
function refuseEnvironment(
  environment: string | undefined,
  { name, definition }: Pick<LoadedDefinition, 'name' | 'definition'>,
): void {
  if (environment === 'process' && definition.process === undefined) {
    throw new UsageError(
      `--environment process: ${name} runs in containers only, because its definition has no "process"; use --environment docker.`,
    );
  }
  if (environment === 'process' && definition.start === 'first-alone') {
    throw new UsageError(
      `--environment process: the first node of ${name} has to start alone, which works only in containers; use --environment docker.`,
    );
  }
  if (environment === 'process' && definition.processes !== undefined) {
    throw new UsageError(
      `--environment process: the "processes" of ${name} run only in containers; use --environment docker.`,
    );
  }
  if (environment === 'docker' && !canRunInContainers(definition)) {
    throw new UsageError(
      `--environment docker: the definition of ${name} specifies no image, such as "dockerfile: ./${name}"; use --environment process.`,
    );
  }
}

/** Registers get new keys in each run. Other workloads would find data from earlier runs in the same containers. */
function refuseOldData(
  workload: string = runDefaults.workload,
  { name, definition }: Pick<LoadedDefinition, 'name' | 'definition'>,
): void {
  if (definition.containers === undefined || definition.prepare !== undefined || workload === 'register') return;
  throw new UsageError(
    `--workload ${workload}: the containers of ${name} may contain data from earlier runs; remove it in "prepare" of the definition.`,
  );
}

function asDefined(nodes: readonly string[], given: Partial<AskedDefinedRun>): readonly string[] {
  for (const option of ['nodes', 'image'] as const) {
    if (given[option] === undefined) continue;
    throw new UsageError(
      `--${option} does not work here: the nodes are ${nodes.join(', ')}, which are defined elsewhere.`,
    );
  }
  if (nodes.length > nodesMax) throw new UsageError(`a cluster has at most ${nodesMax} nodes, not ${nodes.length}.`);
  if (!nodes.includes(clientsSender)) return nodes;
  throw new UsageError(
    `a node cannot be called "${clientsSender}", which is reserved for the clients; rename it, or leave it out with "services".`,
  );
}

function chosenSettings(
  given: readonly string[],
  { settings = {}, choices = {} }: LoadedDefinition['definition'],
  system: string,
): Readonly<Record<string, string>> {
  const known = Object.keys(settings);
  return Object.fromEntries(
    given.map((text) => {
      const [, key = '', value = ''] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
      if (key === '') throw new UsageError(`--set takes key=value, not "${text}".`);
      if (known.includes(key)) return [key, chosenValue(key, value, choices[key])];
      throw new UsageError(
        known.length === 0
          ? `--set ${key}: ${system} has no settings.`
          : `--set ${key}: ${system} has no such setting; ${suggestion(key, known)}`,
      );
    }),
  );
}

function chosenValue(key: string, value: string, choices: readonly string[] | 'number' | undefined): string {
  if (choices === 'number') return String(wholeNumber(`--set ${key}`, value, 0, Number.MAX_SAFE_INTEGER));
  return choices === undefined ? value : oneOf(`--set ${key}`, value, choices);
}
