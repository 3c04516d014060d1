import { rmdirSync, rmSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { orElse, readJson, type Secrets, timeStamp, UsageError } from '#foundation';
import { externalNodeNames, type FoundNode, superviseRun } from '#harness/cluster';
import { type OptionHelp, type PlannedTest, prepareRun, type TestedSystem, traitsOf } from '#harness/plan';
import type { RunExecution } from '#harness/run';
import { createRun, type StoredRun, storeJson } from '#harness/stored';
import type { NodesInRoles } from '#interfaces';
import { equalNodes } from '#nemesis';
import type { SystemDefinition } from '../definition.ts';
import { fixedOffer } from '../hunt-offer.ts';
import { externalNodes } from '../nodes/node-origins.ts';
import { composeSources } from '../nodes/secrets-of-run.ts';
import type { PlannedDefinition } from '../planned-definition.ts';
import {
  type DefinedRunPlan,
  type DefinitionOptions,
  type KnownSecrets,
  testedDefinition,
} from '../tested-definition.ts';
import { commandsWorkload } from './commands-workload.ts';
import { setUpRoles } from './set-up-roles.ts';
import { isSuccess, SetUpServices } from './set-up-services.ts';
import { startSetUp, testSetUp } from './test-set-up.ts';

/** The options that choose a set-up. */
export type SetUpOptions = Readonly<{ antithesis: string; services?: string; allow?: readonly string[] }>;

export const setUpOptions: Readonly<Record<keyof SetUpOptions, OptionHelp>> = {
  antithesis: {
    group: 'System',
    flag: '--antithesis <folder>',
    help: 'simulate an Antithesis set-up: the folder with its Compose file, or that file',
  },
  services: {
    group: 'System',
    flag: '--services <names>',
    help: 'services of the set-up that get faults, with commas (default: all but jobs and those with test commands)',
  },
  allow: {
    group: 'System',
    flag: '--allow <property>',
    help: 'an assertion or test command of the set-up that may fail, as the report names it; can be given several times',
    isRepeated: true,
  },
};

type SetUpSystem = TestedSystem<DefinitionOptions, Readonly<{ system: PlannedDefinition }>>;
type SetUp = NodesInRoles & KnownSecrets & Readonly<{ source: string; definition: SystemDefinition; controller: URL }>;

/** `environment`: the simulator. `say` gets the choice of the nodes. */
export type SetUpContext = Readonly<{
  controller: URL;
  environment: string;
  store: string;
  say: (line: string) => void;
}>;

const fileNames = ['docker-compose.yaml', 'docker-compose.yml', 'compose.yaml', 'compose.yml'];

/** The system of an Antithesis set-up. Without `services` it is started once, to choose its nodes. @throws UsageError */
export async function loadSetUp(options: SetUpOptions, place: SetUpContext): Promise<TestedSystem> {
  const { controller, environment } = place;
  refuseRealNodes(environment);
  const source = composeFileOf(options.antithesis);
  const definition = definitionOf(source, options.allow ?? []);
  const setUp = { source, definition, controller, composed: await composeSources(source, definition) };
  const names = options.services?.split(',').map((name) => name.trim()) ?? (await chooseNodes(setUp, place));
  const { nodes, found } = await externalNodeNames(externalNodes(definition) ?? { compose: [] }, {}, [
    ...new Set(names),
  ]);
  return setUpSystem({ ...setUp, nodes, found, roles: setUpRoles(found) });
}

/** The system of a planned run of a set-up, whose Compose file is now at `source`. Starts nothing. @throws UsageError */
export async function plannedSetUp(
  { system, nodes, roles }: DefinedRunPlan,
  source: string,
  { controller, secrets }: Readonly<{ controller: URL; secrets?: Secrets | undefined }>,
): Promise<SetUpSystem> {
  const file = composeFileOf(source);
  const definition = definitionOf(file, system.allowedAssertions ?? []);
  const composed = secrets === undefined ? await composeSources(file, definition) : undefined;
  return setUpSystem({ source: file, definition, controller, nodes, roles, composed, secrets });
}

/** The work of the simulated controller for the plan of a set-up. */
export function workOfSetUp(plan: DefinedRunPlan): typeof testSetUp {
  return 'isSurvey' in plan ? surveyServices : testSetUp;
}

function definitionOf(source: string, allowedAssertions: readonly string[]): SystemDefinition {
  return {
    nodes: 1,
    compose: resolve(source),
    allowedAssertions,
    load: { rate: '2', concurrency: '4' },
    // The service kills nodes only on request, so a set-up need not survive that.
    hunt: { without: ['kill', 'restart'] },
    ready: async () => true,
    customWorkloads: { commands: commandsWorkload(allowedAssertions) },
    workloads: { commands: () => ({ perform: async () => null }) },
  };
}

function setUpSystem({ roles, ...setUp }: SetUp & Readonly<{ found?: readonly FoundNode[] }>): SetUpSystem {
  const tested = testedDefinition({ name: 'the set-up', ...setUp });
  return {
    ...tested,
    usualPreset: 'commands',
    hunt: { ...fixedOffer(tested.hunt), keepsLoad: true },
    runsIn: (environment) => traitsOf(environment).isVirtual,
    open: (plan) => {
      const test = tested.open(plan);
      return { ...test, system: { ...test.system, needsAllServices: true } };
    },
    plan: (given, preset) => {
      refuseRealNodes(given.environment);
      const planned = tested.plan(given, preset);
      return {
        ...planned,
        roles,
        own: { system: { ...planned.own.system, isSetUp: true } },
        defaults: { ...planned.defaults, nemesis: 'partition,pause' },
        testsClients: true,
        noClientAdvice: () => 'Its test commands are the workload, so name no other.',
      };
    },
  };
}

async function chooseNodes(setUp: Omit<SetUp, keyof NodesInRoles>, place: SetUpContext): Promise<readonly string[]> {
  const { environment, store, say } = place;
  say('starting the set-up once, to find its test commands and jobs; --services skips this');
  const system = setUpSystem({ ...setUp, ...equalNodes(['any']) });
  const plan = prepareRun(undefined, { environment, nemesis: 'none', seed: '0' }, system);
  const { lasting, holders } = await survey(system.open(plan), store);
  const servers = lasting.filter((name) => !holders.includes(name));
  if (lasting.length === 0)
    throw new UsageError(`${setUp.source}: all services end by themselves. Keep those with test commands running.`);
  say(
    holders.length === 0
      ? `no service has test commands, so faults hit ${lasting.join(', ')}; to spare the workload, name the others with --services`
      : servers.length > 0
        ? `faults hit ${servers.join(', ')}, and spare the test commands in ${holders.join(', ')}`
        : `faults hit ${lasting.join(', ')}, because no service is without test commands`,
  );
  return servers.length > 0 ? servers : lasting;
}

function composeFileOf(path: string): string {
  const isFile = (one: string): boolean => statSync(one, { throwIfNoEntry: false })?.isFile() === true;
  const file = isFile(path) ? path : fileNames.map((name) => join(path, name)).find(isFile);
  if (file !== undefined) return file;
  throw new UsageError(
    `--antithesis ${path}: there is no Compose file. Name the folder with docker-compose.yaml, or the file itself.`,
  );
}

function refuseRealNodes(environment: string): void {
  if (traitsOf(environment).isVirtual) return;
  throw new UsageError(`--environment ${environment}: an Antithesis set-up runs only in the simulator; leave it out.`);
}

/** Which services hold test commands, and which are jobs, shows only when they run. So a set-up starts once before its runs are planned. */

/** `lasting`: the services that have not ended as a job does. */
type Survey = Readonly<{ lasting: readonly string[]; holders: readonly string[] }>;

/** The time that jobs get after the signal. */
const jobsMs = 10_000;

/** Simulates the services of `test`. The run's directory stays only if it fails, because the error names its logs. @throws UsageError */
async function survey(given: PlannedTest, store: string): Promise<Survey> {
  const test = withoutNodes({ ...given, plan: Object.assign({ isSurvey: true }, given.plan) });
  const { secrets } = test.system;
  const run = createRun({ storeDirectory: store, plan: test.plan, secrets }, 'set-up', timeStamp(new Date()));
  const never = new AbortController().signal;
  await superviseRun(run, { ...test, stop: never, abandon: never, observe: () => undefined });
  const found = readJson(run.files.observations) as Survey;
  rmSync(run.files.directory, { recursive: true });
  orElse(() => rmdirSync(dirname(run.files.directory)), undefined);
  return found;
}

/** The work of the simulated controller for a survey. */
async function surveyServices(run: StoredRun, execution: RunExecution): Promise<void> {
  using services = new SetUpServices([], execution.system.secrets);
  await using cluster = await startSetUp(run, withoutNodes(execution), services);
  await cluster.clock.sleep(jobsMs);
  // Without test commands, a service that fails so soon may be the workload.
  const mayLast = services.all.filter(({ end }) => end === null || services.commands.length > 0);
  const lasting = mayLast.filter(({ exits }) => !exits.some(isSuccess)).map(({ name }) => name);
  storeJson(run.files.observations, { lasting, holders: services.holders } satisfies Survey);
}

/** No service is a node yet, so each may end. */
function withoutNodes<Test extends PlannedTest>(test: Test): Test {
  return { ...test, system: { ...test.system, ...equalNodes([]) } };
}
