import { exitStatus } from '#harness/judge';
import { nodeNames, systemText } from '#quorums';
import { recordRun, type SimOutcome, type SimScenario } from '#simulator';
import type { ScenarioOptions } from '#systems';
import {
  type DiagramOptions,
  differenceFrom,
  drawDiagram,
  findRun,
  parseDiagramOptions,
  replayStoredRun,
} from '#systems';

/** The options of `replay` as given by commander. */
export type ReplayOptions = ScenarioOptions & DiagramOptions & Readonly<{ json?: boolean }>;

/**
 * Repeats a run and shows its events. Exit status 0: no violation; 1: a violation, the same as recorded if there is a
 * record; 2: the result differs from the recorded one.
 */
export async function replayCommand(what: string, options: ReplayOptions): Promise<number> {
  const asked = findRun(what, options);
  if (asked.kind === 'stored') return replayStoredRun(asked.directory, options);
  const { scenario, recorded } = asked;
  const diagram = parseDiagramOptions(options, nodeNames(scenario.system));
  const { until } = diagram;
  const { names, outcome, events } = recordRun(scenario, until === undefined ? {} : { until });
  const drawn = drawDiagram(events, diagram, { names, title: scenario.because });
  const isComparable = recorded !== null && (until === undefined || until >= recorded.events);
  const difference = isComparable ? differenceFrom(recorded, outcome) : null;
  if (options.json === true) {
    process.stdout.write(
      `${JSON.stringify({ version: 1, scenario, outcome, isCompared: isComparable, difference })}\n`,
    );
  } else {
    const lines = [
      ...headLines(scenario),
      ...drawn,
      ...outcomeLines(outcome),
      ...(isComparable ? [comparison(difference)] : []),
    ];
    process.stdout.write(`${lines.join('\n')}\n`);
  }
  if (difference !== null) return exitStatus.unknown;
  return outcome.violation === null ? exitStatus.valid : exitStatus.invalid;
}

/** Description of the scenario. */
export function headLines({
  because,
  seed,
  system,
  reads,
  mutant,
  operations,
  faults,
  messages,
}: SimScenario): string[] {
  const broken = mutant === null ? 'the correct protocol' : `the broken protocol ${mutant}`;
  const safety = reads === 'local' ? ' (unsafe)' : '';
  return [
    because,
    `${systemText(system)}, ${broken}, reads by ${reads}${safety}, seed ${seed}: ` +
      `${operations.length} operations, ${faults.length} faults, ${messages.length} message rules`,
  ];
}

/** Description of the outcome. */
export function outcomeLines({ violation, events, endedAtMs, hash, operations }: SimOutcome): string[] {
  const { ok, fail, info } = operations;
  const size = `${events} events, ${endedAtMs.toFixed(3)} ms, operations ${ok} ok, ${fail} fail, ${info} info, hash ${hash}`;
  if (violation === null) return [`No violation: ${size}`];
  return [
    `VIOLATION of ${violation.judge} at event ${violation.atEvent}, ${violation.atMs.toFixed(3)} ms: ${violation.message}`,
    `Fingerprint: ${violation.fingerprint}`,
    size,
  ];
}

function comparison(difference: string | null): string {
  return difference === null
    ? 'As recorded: the same event, the same violation, the same hash.'
    : `This commit differs: ${difference}.`;
}
