import { randomInt } from 'node:crypto';
import { UsageError, visibleText, wholeNumber } from '#foundation';
import type { System } from '#ports';
import { delaysBetween } from '#quorums/report';
import {
  definedSystem,
  foreignNodes,
  type LoadedDefinition,
  loadDefinition,
  type PaxosRequest,
  paxosDefaults,
  readQuorumSystem,
  readSecrets,
  systemTitle,
} from '#systems';
import { preparePaxosRun } from '../built-in/prepare-paxos-run.ts';
import { systemOfPlan } from '../built-in/system-of-plan.ts';
import { foreignNodeNames } from '../environments/compose/index.ts';
import { exitStatus, type RunOutcome, strongestOutcome } from '../judge/exit-status.ts';
import { prepareDefinedRun } from '../plan/prepare-defined-run.ts';
import type { AskedRun } from '../plan/prepare-run.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { type RunRequest, runDefaults } from '../plan/run-request.ts';
import { scenarios } from '../plan/scenarios.ts';
import type { RunResults } from '../report/write-report.ts';
import type { RunFiles } from '../run/run-store.ts';
import { carryOut, type PlannedTest } from './carry-out.ts';
import { defaultEnvironment } from './environment-named.ts';
import { Interrupts } from './interrupts.ts';
import { errorLine } from './print-error.ts';
import { readDelayTable } from './quorum/delay-table-file.ts';
import { removeAllLeftOvers } from './remove-all-left-overs.ts';

/** The options of `run` as parsed by commander. */
export type RunCommandOptions = Partial<RunRequest> &
  Partial<Omit<PaxosRequest, 'quorums'>> &
  Readonly<{
    system?: string;
    set?: readonly string[];
    image?: string;
    quorums?: string;
    store: string;
    testCount: string;
    json?: boolean;
  }>;

/** Runs a scenario once or more, increasing the seed each time. Returns the exit status of the worst verdict. */
export async function runCommand(scenario: string | undefined, options: RunCommandOptions): Promise<number> {
  const { store, json, environment } = options;
  const prepared = await planRuns(scenario, options);
  await removeAllLeftOvers({ store, environment, say });
  const plans = environment === undefined ? await inDefaultEnvironment(prepared) : prepared;

  using interrupts = new Interrupts(say);
  const outcomes: RunOutcome[] = [];
  for (const plan of plans) {
    if (interrupts.stop.aborted) break;
    outcomes.push(await runOnce(plan, { store, isJson: json === true, interrupts }));
  }
  return exitStatus[strongestOutcome(outcomes)];
}

/** All requested runs, each with its system. Starts nothing. @throws UsageError */
export async function planRuns(
  scenario: string | undefined,
  { testCount, ...request }: RunCommandOptions,
): Promise<readonly PlannedTest[]> {
  const given = withLinkDelays(request);
  const plan = given.system === undefined ? planBuiltIn(given) : await planDefined(given.system, given);
  const firstSeed = request.seed === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', request.seed, 0, seedMax);
  const count = wholeNumber('--test-count', testCount, 1, testCountMax);
  return Array.from({ length: count }, (_run, run) =>
    plan(scenario ?? scenarioOf(request.workload), String(firstSeed + run)),
  );
}

type Request = Omit<RunCommandOptions, 'testCount'> & Pick<AskedRun, 'linkDelaysFor'>;

/** Lets the plan read the table of delays, if `--link-delay` names one. */
function withLinkDelays(request: Request): Request {
  const { linkDelay } = request;
  // A dot before a digit is a decimal point.
  if (linkDelay === undefined || !/[/{]|\.(?!\d)|^\p{L}.*\./u.test(linkDelay)) return request;
  const option = '--link-delay';
  return {
    ...request,
    linkDelaysFor: (nodes, zones) => delaysBetween(nodes, readDelayTable(linkDelay, zones, option), option),
  };
}

type PlanOne = (scenario: string, seed: string) => PlannedTest;

function planBuiltIn({ quorums: file, set, image, ...request }: Request): PlanOne {
  for (const [option, value] of Object.entries({ set, image })) {
    if (value !== undefined) throw new UsageError(`--${option} works only with --system.`);
  }
  const quorums = file === undefined ? undefined : readQuorumSystem(file);
  return (scenario, seed) => {
    const plan = preparePaxosRun(scenario, { ...request, quorums, seed });
    return { plan, system: systemOfPlan(plan) };
  };
}

async function planDefined(source: string, request: Request): Promise<PlanOne> {
  for (const option of Object.keys(paxosDefaults)) {
    if (option === 'nodes' || !(option in request)) continue;
    const name = option.replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
    throw new UsageError(`--${name} works only with the built-in node, not with --system.`);
  }
  const loaded = await loadDefinition(source);
  const foreign = foreignNodes(loaded.definition);
  const nodes = foreign === null ? null : await foreignNodeNames(foreign, readSecrets(loaded.name, loaded.definition));
  return (scenario, seed) => {
    const plan = prepareDefinedRun(scenario, { ...request, seed }, { ...loaded, nodes });
    return { plan, system: systemOfDefinedPlan(plan, loaded) };
  };
}

function systemOfDefinedPlan({ system, nodes, workload }: RunPlan, { name, definition }: LoadedDefinition): System {
  const settings = { ...definition.settings, ...system?.set };
  return definedSystem({ name, definition, settings, nodes, workload, image: system?.image ?? null });
}

/** The default scenario is named after the workload, or after the comma-separated list of workloads. */
function scenarioOf(workload: string = runDefaults.workload): string {
  return workload.includes(',') || scenarios.some(({ name }) => name === workload) ? workload : runDefaults.workload;
}

const testCountMax = 1_000_000;
const seedMax = Number.MAX_SAFE_INTEGER - testCountMax;

type Surroundings = Readonly<{ store: string; isJson: boolean; interrupts: Interrupts }>;

/** Executes one run and prints its report. If the harness fails, prints the error, so that the next run can start. */
async function runOnce(test: PlannedTest, { store, isJson, interrupts }: Surroundings): Promise<RunOutcome> {
  const { plan } = test;
  say(`${plan.scenario}: ${systemTitle(plan)}, on ${plan.environment}, seed ${plan.seed}`);
  try {
    const { judgement, files, results, summary } = await carryOut(test, { store, interrupts });
    process.stdout.write(isJson ? `${JSON.stringify(results)}\n` : summary);
    if (isJson) for (const line of briefLines(results, files)) say(line);
    return judgement.verdict;
  } catch (error) {
    if (error instanceof UsageError) throw error;
    say(errorLine(error));
    return 'failed';
  }
}

/** A short summary for the log, used when the results go elsewhere. */
function briefLines({ verdict, sentence, reproduce }: RunResults, { report }: RunFiles): readonly string[] {
  return [`${verdict.toUpperCase()}: ${visibleText(sentence)}`, `page: ${report.html}`, `reproduce: ${reproduce}`];
}

/** Adds the default environment of this machine to the plans. Prints its name and why it was chosen. */
async function inDefaultEnvironment(tests: readonly PlannedTest[]): Promise<readonly PlannedTest[]> {
  const [first] = tests;
  if (first === undefined) return tests;
  const { name, reason } = await environmentFor(first);
  say(`environment ${name}: ${reason}; choose another with --environment`);
  return tests.map(({ plan, system }) => ({ plan: { ...plan, environment: name }, system }));
}

/** The default environment for `test`. @throws UsageError when this machine cannot run its system */
async function environmentFor({ plan, system }: PlannedTest): Promise<Readonly<{ name: string; reason: string }>> {
  if (plan.system === undefined) return defaultEnvironment();
  const { name: title } = plan.system;
  if (system.container === undefined)
    return { name: 'process', reason: `the definition of ${title} specifies no image` };
  const found = await defaultEnvironment();
  if (found.name === 'docker' || system.process !== undefined) return found;
  throw new UsageError(`${title} runs in containers only, and ${found.reason}`);
}

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
