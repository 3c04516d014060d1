import { counted, visibleText } from '#foundation';
import { environmentNamed, faultsOfPlan, refuseMissingFaults } from '#harness/cluster';
import { type TestedSystem, traitsOf } from '#harness/plan';
import { prepareTests } from '#harness/run';
import { printFault } from '#nemesis';
import { Combinations, choicesOf, type FixedOptions, likelyCombinations, offeredFault } from './draws/combinations.ts';
import { isDense } from './draws/dense-draws.ts';
import { leftOutFaults, otherLeftOutFaults } from './draws/left-out.ts';
import type { HuntContext } from './hunt-system.ts';
import type { HuntOffer } from './report/hunt-proofs.ts';

export type OpenedHunt = HuntOffer & Readonly<{ combinations: Combinations; isSimulated: boolean; title: string }>;

/** Checks the options, and says what the hunt will draw. @throws UsageError */
export async function openHunt(system: TestedSystem, fixed: FixedOptions, context: HuntContext): Promise<OpenedHunt> {
  const { runner, firstSeed, timeLimitMs, workers } = context;
  const say = (line: string): void => runner.say(visibleText(line));
  const environment = await environmentOf(system, fixed, context);
  const isSimulated = traitsOf(environment).isVirtual;
  const combinations = await possibleCombinations(system, { ...fixed, environment }, isSimulated ? null : timeLimitMs);
  const first = combinations.draw(firstSeed);
  // The settings that some faults need, so that the list has those too.
  const needed = Object.values(system.hunt?.onlyWith ?? {}).flat();
  const set = combinations.settings.map(
    (values, index) => values.find((value) => needed.includes(value)) ?? first.set[index] ?? '',
  );
  const kinds = combinations.faults({ ...first, set }).filter((kind) => fixed.when === undefined || isDense(kind));
  const entries = kinds.flatMap(choicesOf).map(printFault);
  const title = `${system.name} on ${environment}`;
  say(`hunting ${title} from seed ${firstSeed}${isSimulated ? `, ${counted(workers, 'run')} at a time` : ''}`);
  say(`workloads: ${combinations.workloads.join(', ')}; faults: ${fixed.nemesis ?? (entries.join(', ') || 'none')}`);
  const { byDefault = [], untested = [] } = (fixed.nemesis === undefined && system.hunt) || {};
  const impossible = byDefault.filter((name) => !kinds.some((kind) => kind.name === name));
  const leftOut = [
    ...untested,
    ...(system.sideServices?.length ? [`faults in the side services: ${system.sideServices.join(', ')}`] : []),
    ...impossible
      .filter((name) => !combinations.excluded.includes(name))
      .map((name) => `faults of the kind ${name}, which cannot run in this set-up`),
    ...leftOutFaults(combinations, first),
  ];
  for (const faults of leftOut) say(`no ${faults}`);
  if (combinations.settings.length > 0) say(`settings: ${[...new Set(combinations.settings.flat())].join(', ')}`);
  // The simulator sees every look at a clock. A server that never looks at its wall clock survives a wrong one, as the definition says.
  const offered = (system.hunt?.faults ?? [])
    .map((entry) => offeredFault(entry).name)
    .filter((name) => !(isSimulated && name === 'clock') && !impossible.includes(name));
  return {
    combinations,
    kinds: [...new Set(kinds.map(({ name }) => name))],
    slow: kinds.filter((kind) => !isDense(kind)).map(({ name }) => name),
    listed: combinations.givenFaults === null ? offered : [],
    asked: combinations.givenFaults ?? [],
    isBundled: system.open(combinations.calmPlan(first)).profile.isBundled === true,
    workloads: combinations.workloads,
    settings: combinations.settings.flat(),
    races: fixed.races,
    needsEnding: system.hunt?.needsEnding === true,
    leftOut: [...(context.baseline ? otherLeftOutFaults(system, combinations, { ...first, set }) : []), ...leftOut],
    isSimulated,
    title,
  };
}

/** Only with faults that the environment has on this machine. @throws UsageError if it is unavailable, or a given fault is missing */
async function possibleCombinations(
  system: TestedSystem,
  fixed: FixedOptions & Readonly<{ environment: string }>,
  huntMs: number | null,
): Promise<Combinations> {
  const { environment } = fixed;
  const any = new Combinations(system, fixed, null);
  const { profile } = system.open(any.plan(any.draw(0)));
  const capabilities = await (await environmentNamed(environment, [], profile)).capabilities(profile);
  return new Combinations(system, fixed, huntMs, (plan) =>
    // A delay needs the same links as link faults.
    refuseMissingFaults(environment, capabilities, [...faultsOfPlan(plan), ...(plan.linkDelayMs > 0 ? ['link'] : [])]),
  );
}

/** Chooses the environment as `run` does, and removes what killed runs have left. @throws UsageError */
async function environmentOf(
  system: TestedSystem,
  fixed: FixedOptions,
  { store, runner }: HuntContext,
): Promise<string> {
  const likely = likelyCombinations(system, fixed);
  const { environment, workload, nemesis, nemesisIntervalMs, timeLimitMs } = likely.plan({
    ...likely.draw(0),
    faults: [],
  });
  const timing = { nemesisInterval: `${nemesisIntervalMs}ms`, timeLimit: `${timeLimitMs}ms` };
  const { when: _when, episodes: _episodes, ...ofAll } = fixed;
  const [test] = await prepareTests(system, { ...ofAll, workload, nemesis, ...timing }, { store, say: runner.say });
  return test?.plan.environment ?? environment;
}
