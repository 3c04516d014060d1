import { randomInt } from 'node:crypto';
import { wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { defaultEnvironment, environmentNamed, removeAllLeftOvers, timeStamp } from '#harness/runner';
import { systemJson, systemText } from '#quorums';
import { lostText, type ZonesKept, zonesKept, zonesText } from '#quorums/report';
import {
  type AvailabilityRow,
  compareWithPrediction,
  comparisonTable,
  measureAvailability,
  paxosSimulation,
} from '#systems';
import { Interrupts } from '../interrupts.ts';
import { type AskedCircumstances, askedCircumstances } from './asked-circumstances.ts';
import { type AskedSystem, askedSystem } from './asked-system.ts';

/** The options of `quorum measure` as parsed by commander. */
export type MeasureOptions = AskedSystem &
  Pick<AskedCircumstances, 'zones' | 'today'> &
  Readonly<{ environment?: string; seed?: string; store: string; json?: boolean }>;

/** The output of `quorum measure --json`. */
export type MeasureResults = Readonly<{
  version: 1;
  system: object;
  environment: string;
  seed: number;
  outcome: 'agrees' | 'contradicted' | 'unmeasured';
  rows: readonly AvailabilityRow[];
  /** The paths that the loss of one zone stops, computed from the quorums; null: no zones are known. */
  zones: ZonesKept | null;
  /** The directories of the clusters, one per path. */
  directories: readonly string[];
}>;

const statuses = {
  agrees: exitStatus.valid,
  contradicted: exitStatus.invalid,
  unmeasured: exitStatus.unknown,
} as const;

/**
 * For each path of a system, kills as many nodes as it survives, then one more, and compares the progress with the prediction.
 * Returns 0 if every path behaved as predicted, 1 if one did not, and 2 if one could not be measured.
 */
export async function measureCommand(file: string | undefined, options: MeasureOptions): Promise<number> {
  const system = askedSystem(file, options);
  const zones = zonesKept(system, askedCircumstances(options, [system]));
  const seed =
    options.seed === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', options.seed, 0, Number.MAX_SAFE_INTEGER);
  const environment = await environmentNamed(
    options.environment ?? (await defaultEnvironment()).name,
    ['kill'],
    paxosSimulation,
  );
  await removeAllLeftOvers({ store: options.store, environment: environment.name, say });
  using interrupts = new Interrupts(say);
  say(`availability of ${systemText(system)}, on ${environment.name}, seed ${seed}`);
  const measured = await measureAvailability({
    system,
    environment,
    seed,
    storeDirectory: options.store,
    startedAt: timeStamp(new Date()),
    signal: interrupts.stop,
    say,
  });
  const { rows, outcome } = compareWithPrediction(measured);
  if (options.json === true) {
    const directories = measured.flatMap(({ directory }) => directory ?? []);
    const results: MeasureResults = {
      version: 1,
      system: systemJson(system),
      environment: environment.name,
      seed,
      outcome,
      rows,
      zones,
      directories,
    };
    process.stdout.write(`${JSON.stringify(results)}\n`);
  } else {
    process.stdout.write(`${[...comparisonTable(rows), sentences[outcome], ...zoneLines(zones, rows)].join('\n')}\n`);
  }
  return statuses[outcome];
}

function zoneLines(zones: ZonesKept | null, rows: readonly AvailabilityRow[]): readonly string[] {
  if (zones === null) return [];
  const lost = lostText({ ...zones, keeping: null });
  return [
    ...zonesText(zones, [...new Set(rows.map(({ path }) => path))]),
    ...(lost === null ? [] : [`  Before you change: ${lost}.`]),
    '  This table is computed from the quorums. Test it with "run --nemesis kill@zone".',
  ];
}

const sentences = {
  agrees: 'Every path behaved as predicted.',
  contradicted: 'Not every path behaved as predicted.',
  unmeasured: 'Some paths could not be measured.',
} as const;

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
