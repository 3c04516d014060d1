import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism, cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { errorMessage, invariant, textTableRow } from '#foundation';
import { settingText } from '#quorums';
import { BenchUsageError, optionValues } from '../options.ts';
import { type Experiment, type Outcome, places } from './experiment.ts';
import { figureSvg, type Outcomes } from './figure-svg.ts';
import { figures } from './figures.ts';
import { measuredOutcomes } from './measured-outcomes.ts';
import { predictedLatencyMs } from './predicted-latency.ts';
import { machine, type SimulatedOutcome, simulatedOutcome } from './simulated-outcome.ts';

/** The settings of `npm run bench -- figures`. */
export type FiguresOptions = Readonly<{ directory: string; withProcesses: boolean }>;

const simulatedTurns = 180;
/** A cluster on a busy machine may lose its leader. */
const attemptsMax = 2;
const widths = [19, 13, 11, 9, 12, 10, 10];

/**
 * Measures, simulates and draws all figures, and says each result as a row of a table. Returns false if points of real processes are
 * missing.
 */
export async function drawFigures(
  { directory, withProcesses }: FiguresOptions,
  say: (line: string) => void,
): Promise<boolean> {
  const sayRow = (
    { system, place, conflicting }: Experiment,
    source: string,
    { latencyMs, perSecond }: Outcome,
  ): void => {
    const predictedMs = predictedLatencyMs({ system, place, conflicting });
    say(
      textTableRow(widths, [
        settingText(system),
        place,
        `${conflicting * 100} %`,
        source,
        predictedMs.toFixed(2),
        latencyMs.toFixed(2),
        perSecond.toFixed(0),
      ]),
    );
  };
  say(textTableRow(widths, ['quorums', 'place', 'conflicting', 'source', 'predicted ms', 'latency ms', 'commands/s']));

  const load = loadavg()[0] ?? 0;
  const wanted = withProcesses ? experiments(({ isMeasured }) => isMeasured) : [];
  const measured = new Map<string, Outcome>();
  for (const group of Map.groupBy(wanted, (experiment) => keyOf({ ...experiment, conflicting: 0 })).values()) {
    const outcomes = await measuredOrNone(group, say);
    for (const [index, experiment] of group.entries()) {
      const outcome = outcomes[index];
      if (outcome === undefined) continue;
      measured.set(keyOf(experiment), outcome);
      sayRow(experiment, 'processes', outcome);
    }
  }

  const simulated = new Map<string, SimulatedOutcome>();
  for (const experiment of experiments(() => true)) {
    await nextTurn(); // lets signals be handled
    const outcome = simulatedOutcome(experiment, simulatedTurns);
    simulated.set(keyOf(experiment), outcome);
    sayRow(experiment, 'simulator', outcome);
  }

  const outcomesOf = (experiment: Experiment): Outcomes => {
    const outcome = simulated.get(keyOf(experiment));
    invariant(outcome !== undefined, 'every point of a figure is simulated', { experiment });
    return {
      predictedMs: predictedLatencyMs(experiment),
      simulated: outcome,
      measured: measured.get(keyOf(experiment)) ?? null,
    };
  };
  for (const figure of figures) {
    writeFileSync(join(directory, figure.file), figureSvg(figure, outcomesOf, notes(withProcesses, load)));
    say(`Wrote ${join(directory, figure.file)}`);
  }
  return measured.size === wanted.length;
}

/** Parses the arguments of `npm run bench -- figures`, and creates the directory. @throws BenchUsageError */
export function prepareFigures(argv: readonly string[]): FiguresOptions {
  const { out, processes } = optionValues(argv, { out: 'docs/paxos/figures', processes: 'on' });
  if (processes !== 'on' && processes !== 'off')
    throw new BenchUsageError(`--processes takes on or off, not ${processes}.`);
  try {
    mkdirSync(out, { recursive: true });
  } catch (error) {
    throw new BenchUsageError(`--out ${out} is not a directory that can be created: ${errorMessage(error)}`);
  }
  return { directory: out, withProcesses: processes === 'on' };
}

/** The different experiments of the wanted points of all figures. */
function experiments(isWanted: (point: Readonly<{ isMeasured: boolean }>) => boolean): readonly Experiment[] {
  const points = figures.flatMap(({ curves }) => curves.flatMap((curve) => curve.points)).filter(isWanted);
  const all = places.flatMap((place) => points.map(({ system, conflicting }) => ({ system, place, conflicting })));
  return [...new Map(all.map((experiment) => [keyOf(experiment), experiment])).values()];
}

function keyOf({ system, place, conflicting }: Experiment): string {
  return `${settingText(system)}, ${place}, ${conflicting}`;
}

/** `group`: experiments that differ only in their conflicts. */
async function measuredOrNone(group: readonly Experiment[], say: (line: string) => void): Promise<readonly Outcome[]> {
  const [first] = group;
  for (let attempt = 1; first !== undefined && attempt <= attemptsMax; attempt += 1) {
    try {
      return await measuredOutcomes(
        first,
        group.map(({ conflicting }) => conflicting),
      );
    } catch (error) {
      const next = attempt < attemptsMax ? 'Trying again.' : 'Its points are left out; try again on an idle machine.';
      say(`${settingText(first.system)}, ${first.place}: ${errorMessage(error)}. ${next}`);
    }
  }
  return [];
}

function notes(withProcesses: boolean, load: number): readonly string[] {
  const { delayMinMs, delayMaxMs, syncMinMs, syncMaxMs } = machine;
  const processes = `all share ${availableParallelism()} cores (${cpus()[0]?.model.trim()}; load average before: ${load.toFixed(1)}), so their processor time counts too`;
  return [
    `Simulator: a message takes ${delayMinMs} to ${delayMaxMs} ms, a sync ${syncMinMs} to ${syncMaxMs} ms, and computing takes no time. Throughput is not capacity.`,
    'Regions: 20, 30 and 40 ms apart, one way. Nodes are spread evenly, the leader is in the first, and all nodes have clients.',
    `Real processes: ${withProcesses ? processes : 'none were run'}.`,
  ];
}
