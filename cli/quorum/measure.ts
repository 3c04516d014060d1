import { exitStatus, timeStamp } from '#foundation';
import { zonesKept } from '#quorums/report';
import { measuredText, planMeasurement } from '#rollout';
import { Interrupts } from '../interrupts.ts';
import { namedSystem } from '../named-system.ts';
import { printResult, say } from '../print.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { withImpliedSystem } from './asked-model.ts';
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
  const { environment, seed, set, image, store } = options;
  const given = Object.entries({ environment, seed, set, image }).filter(([, value]) => value !== undefined);
  const chosen = Object.fromEntries(given);
  const subject = await namedSystem(withImpliedSystem(file, options).system).subject(chosen);
  const measure = await planMeasurement(subject, {
    options: { ...chosen, store },
    namesQuorums: askedAgain(file, options) !== '',
    quorums: () => askedSystem(file, options),
    zonesOf: (quorums, model) => zonesKept(quorums, askedCircumstances(options, [quorums], model)),
    say,
  });
  using interrupts = new Interrupts(say);
  const results = await measure({
    storeDirectory: store,
    startedAt: timeStamp(new Date()),
    signal: interrupts.stop,
    say,
  });
  printResult(options, results, () => measuredText(results));
  return statuses[results.outcome];
}
