import { systemJson, systemText, usesFastRounds } from '#quorums';
import type { ZonesKept } from '#quorums/report';
import type { MeasureResults } from '#rollout';
import { compareWithPrediction } from './compare-with-prediction.ts';
import { type AvailabilityRequest, measureAvailability } from './measure-availability.ts';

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
    ...(usesFastRounds(system) && { notes: [classicNote] }),
  };
}

const classicNote =
  'The classic path was measured without fast rounds. Writes may survive fewer crashes from an open fast round: "quorum check" says how many.';
