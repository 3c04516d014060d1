import { measureQuorums, paxosSimulation } from '#cluster-node/system';
import { askedSeed, UsageError } from '#foundation';
import { exitStatus } from '#harness/judge';
import { defaultEnvironment, environmentNamed, removeAllLeftOvers, timeStamp } from '#harness/runner';
import { systemText } from '#quorums';
import { zonesKept } from '#quorums/report';
import { type MeasureResults, measuredText, measureNodes, planMeasurement } from '#rollout';
import { loadDefinition } from '#systems';
import { Interrupts } from '../interrupts.ts';
import { printResult, say } from '../print.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { type AskedSystem, askedAgain, askedSystem } from './asked-system.ts';

/** The options of `quorum measure` as parsed by commander. */
export type MeasureOptions = AskedSystem &
  Pick<AskedCircumstances, 'zones' | 'today'> &
  Readonly<Partial<Record<'environment' | 'seed' | 'system' | 'image', string>>> &
  Readonly<{ set?: readonly string[]; store: string; json?: boolean }>;

const statuses = {
  agrees: exitStatus.valid,
  contradicted: exitStatus.invalid,
  unmeasured: exitStatus.unknown,
} as const;

/** Returns 0 if every path behaved as predicted, 1 if one did not, and 2 if one could not be measured. */
export async function measureCommand(file: string | undefined, options: MeasureOptions): Promise<number> {
  const { system: source = 'paxos' } = options;
  const results = await (source === 'paxos' ? ofBuiltIn(file, options) : ofDefinition(source, file, options));
  printResult(options, results, () => measuredText(results));
  return statuses[results.outcome];
}

async function ofBuiltIn(file: string | undefined, options: MeasureOptions): Promise<MeasureResults> {
  if (options.set !== undefined || options.image !== undefined) {
    throw new UsageError('--set and --image need --system with a definition.');
  }
  const system = askedSystem(file, options);
  const zones = zonesKept(system, askedCircumstances(options, [system]));
  const seed = askedSeed(options.seed);
  const environment = await environmentNamed(
    options.environment ?? (await defaultEnvironment()).name,
    ['kill'],
    paxosSimulation,
  );
  await removeAllLeftOvers({ store: options.store, environment: environment.name, say });
  using interrupts = new Interrupts(say);
  const place = { storeDirectory: options.store, startedAt: timeStamp(new Date()), signal: interrupts.stop, say };
  return await measureQuorums({ system, environment, seed, ...place }, zones);
}

async function ofDefinition(
  source: string,
  file: string | undefined,
  options: MeasureOptions,
): Promise<MeasureResults> {
  const { environment, seed, set, image, store } = options;
  const quorums = askedAgain(file, options) === '' ? null : askedSystem(file, options);
  const given = Object.entries({ environment, seed, set, image }).filter(([, value]) => value !== undefined);
  const loaded = await loadDefinition(source);
  const planned = await planMeasurement({ ...Object.fromEntries(given), loaded, quorums, store, say });
  const zones = zonesKept(planned.system, askedCircumstances(options, [planned.system]));
  const { plan, profile } = planned.test;
  say(`availability of ${systemText(planned.system)} with ${profile.name}, on ${plan.environment}, seed ${plan.seed}`);
  using interrupts = new Interrupts(say);
  const place = { storeDirectory: store, startedAt: timeStamp(new Date()), signal: interrupts.stop, say };
  return { ...(await measureNodes({ ...planned, ...place })), zones };
}
