import { randomInt } from 'node:crypto';
import { oneScreen, wholeNumber } from '#foundation';
import {
  environmentFor,
  environmentNamed,
  faultsOfPlan,
  isSupervised,
  moveEarlyToSimulate,
  removeAllLeftOvers,
} from '#harness/cluster';
import { askedFaults, subjectOfEntry } from '#harness/judge';
import {
  type PlannedTest,
  prepareRun,
  type RunRequest,
  type TestedSystem,
  traitsOf,
  usualEnvironment,
} from '#harness/plan';

/** The options of `run`, with those of the system. `testCount`: the number of runs, with consecutive seeds (default: 1). */
export type TestRequest = RunRequest & Readonly<{ preset?: string | undefined; testCount?: string }>;

const testCountMax = 1_000_000;

/** Plans runs of a system. Starts nothing. Without a seed it draws one, and without an environment it prefers Docker. @throws UsageError */
export function planTests(
  system: TestedSystem,
  { preset, testCount = '1', ...request }: TestRequest,
): readonly PlannedTest[] {
  const seedMax = Number.MAX_SAFE_INTEGER - testCountMax;
  const first = request.seed === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', request.seed, 0, seedMax);
  const environment = request.environment ?? usualEnvironment(system);
  return Array.from({ length: wholeNumber('--test-count', testCount, 1, testCountMax) }, (_run, run) =>
    system.open(prepareRun(preset, { ...request, environment, seed: String(first + run) }, system)),
  );
}

/**
 * Plans runs for this machine: removes what killed runs have left, and chooses the environment if the request names none.
 * @throws UsageError
 */
export async function prepareTests(
  system: TestedSystem,
  request: TestRequest,
  { store, say }: Readonly<{ store: string; say(line: string): void }>,
): Promise<readonly PlannedTest[]> {
  const tests = askedTests(system, request); // wrong options are refused before the slow search for an engine
  const [first] = tests;
  if (first !== undefined && traitsOf(first.plan.environment).isRemote === true) {
    const { plan, profile, system: opened } = first;
    const environment = await environmentNamed(plan.environment, faultsOfPlan(plan), profile);
    await environment.reach?.(opened, new AbortController().signal); // before anything is printed, because the command starts again
    return tests;
  }
  if (first !== undefined && isSupervised(first)) await moveEarlyToSimulate();
  await removeAllLeftOvers({ store, environment: request.environment, say });
  if (request.environment !== undefined) return tests;
  const { name, reason } = await environmentFor(system);
  const choice = `environment ${name}: ${reason}; choose another with --environment`;
  say(oneScreen([[{ items: [choice] }]]).trimEnd());
  return name === tests[0]?.plan.environment ? tests : askedTests(system, { ...request, environment: name });
}

/** The runs owe each entry of their `--nemesis`, unless `--episodes` chooses among them. @throws UsageError */
function askedTests(system: TestedSystem, request: TestRequest): readonly PlannedTest[] {
  const tests = planTests(system, request);
  const { plan } = tests[0] ?? {};
  if (plan === undefined || request.episodes !== undefined) return tests;
  const names = system.plan({ ...request, environment: plan.environment }, plan.scenario);
  // A fault at a place has a variant of its own.
  const isAtPlace = /(?:function|log-line)=/.test(request.when ?? '');
  const owedFaults = askedFaults(plan.nemesis, plan, names).map((one) =>
    subjectOfEntry(isAtPlace ? { ...one, variants: null } : one),
  );
  return tests.map((test) => ({ ...test, plan: { ...test.plan, owedFaults } }));
}
