import { systemJson, systemText } from '#quorums';
import { lostText, type ZonesKept, zonesText } from '#quorums/report';
import { type AvailabilityRow, compareWithPrediction, comparisonTable } from './compare-with-prediction.ts';
import { type AvailabilityRequest, measureAvailability } from './measure-availability.ts';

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

/** For each path of a system, kills as many nodes as it survives, then one more, and compares the progress with the prediction. */
export async function measureQuorums(request: AvailabilityRequest, zones: ZonesKept | null): Promise<MeasureResults> {
  const { system, environment, seed, say } = request;
  say(`availability of ${systemText(system)}, on ${environment.name}, seed ${seed}`);
  const measured = await measureAvailability(request);
  const { rows, outcome } = compareWithPrediction(measured);
  const directories = measured.flatMap(({ directory }) => directory ?? []);
  return {
    version: 1,
    system: systemJson(system),
    environment: environment.name,
    seed,
    outcome,
    rows,
    zones,
    directories,
  };
}

/** The results as tables. */
export function measuredText({ rows, outcome, zones }: MeasureResults): string {
  return `${[...comparisonTable(rows), sentences[outcome], ...zoneLines(zones, rows)].join('\n')}\n`;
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
