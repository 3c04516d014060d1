import { askedSeed } from '#foundation';
import { exitStatus } from '#harness/judge';
import { defaultEnvironment, environmentNamed, removeAllLeftOvers, timeStamp } from '#harness/runner';
import { zonesKept } from '#quorums/report';
import { measuredText, measureQuorums, paxosSimulation } from '#systems';
import { Interrupts } from '../interrupts.ts';
import { printResult, say } from '../print.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { type AskedSystem, askedSystem } from './asked-system.ts';

/** The options of `quorum measure` as parsed by commander. */
export type MeasureOptions = AskedSystem &
  Pick<AskedCircumstances, 'zones' | 'today'> &
  Readonly<{ environment?: string; seed?: string; store: string; json?: boolean }>;

const statuses = {
  agrees: exitStatus.valid,
  contradicted: exitStatus.invalid,
  unmeasured: exitStatus.unknown,
} as const;

/** Returns 0 if every path behaved as predicted, 1 if one did not, and 2 if one could not be measured. */
export async function measureCommand(file: string | undefined, options: MeasureOptions): Promise<number> {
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
  const results = await measureQuorums({ system, environment, seed, ...place }, zones);
  printResult(options, results, () => measuredText(results));
  return statuses[results.outcome];
}
