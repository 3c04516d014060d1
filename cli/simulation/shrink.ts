import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  durationMs,
  OperatingError,
  oneOf,
  refuseWithoutFolder,
  SystemClock,
  shellQuoted,
  wholeNumber,
} from '#foundation';
import { exitStatus } from '#harness/judge';
import { environmentNames } from '#harness/plan';
import { newDirectory, writeJson } from '#harness/run';
import { timeStamp } from '#harness/runner';
import { systemJson } from '#quorums';
import {
  diagramRows,
  diagramSvg,
  diagramText,
  eventsAround,
  recordRun,
  type ShrinkProgress,
  type Shrunk,
  type SimScenario,
  scenarioText,
  seenByClients,
  shrink,
} from '#simulator';
import type { ScenarioOptions } from '#systems';
import {
  findRun,
  keptFiles,
  type Played,
  playedLines,
  playOnCluster,
  shownPath,
  shrinkForNodes,
  shrinkNearRun,
} from '#systems';
import { Interrupts } from '../interrupts.ts';
import { headLines, outcomeLines } from './replay.ts';

/** The options of `shrink` as given by commander. */
export type ShrinkOptions = ScenarioOptions &
  Readonly<{
    out?: string;
    timeLimit: string;
    keep: string;
    environment?: string;
    tries: string;
    svg?: string;
    store: string;
    json?: boolean;
  }>;

export const shrinkDefaults = { timeLimit: '120', keep: 'harm', tries: '5' } as const;

/** Time limit for finding a violation that clients can see. After it, the oracle violation is used. */
const harmSearchMs = 5000;
const stopping = 'stopping: the smallest scenario so far is the result';
/** Maximum number of diagram rows. */
const rowsMax = 150;

/**
 * Reduces a failing run. For a stored run, it first finds a similar scenario that fails. Exit status 1: reduced; 0: the
 * run does not fail; 2: no similar scenario fails.
 */
export async function shrinkCommand(what: string, options: ShrinkOptions): Promise<number> {
  const asked = findRun(what, options);
  refuseWithoutFolder('--out', options.out);
  refuseWithoutFolder('--svg', options.svg);
  const tries = wholeNumber('--tries', options.tries, 1, 1_000);
  if (options.environment !== undefined) oneOf('--environment', options.environment, environmentNames);
  const keepsHarm = oneOf('--keep', options.keep, ['harm', 'rule'] as const) === 'harm';
  const clock = new SystemClock();
  const timeLimitMs = durationMs('--time-limit', options.timeLimit, { bare: 'seconds' });
  using interrupts = new Interrupts((line) => void process.stderr.write(`${line}\n`), { clock, stopping });
  const { stop } = interrupts;
  const observe = (line: string): void => void process.stderr.write(`${line}\n`);
  /** Real nodes have no oracles, so a scenario played on them already has a violation that clients can see. */
  const aimedAt = (scenario: SimScenario): SimScenario => {
    if (!keepsHarm || options.environment !== undefined) return scenario;
    const endMs = clock.nowNs() / 1e6 + Math.min(harmSearchMs, timeLimitMs / 4);
    return seenByClients(scenario, () => stop.aborted || clock.nowNs() / 1e6 > endMs) ?? scenario;
  };
  const shrinkOne = (scenario: SimScenario): Promise<Shrunk | null> =>
    (options.environment === undefined ? shrink : shrinkForNodes)({
      scenario: aimedAt(scenario),
      clock,
      timeLimitMs: timeLimitMs - clock.nowNs() / 1e6,
      stop,
      observe: showProgress(),
    });
  const found =
    asked.kind === 'scenario'
      ? { before: asked.scenario, shrunk: await shrinkOne(asked.scenario) }
      : await shrinkNearRun({ directory: asked.directory, clock, timeLimitMs, stop, observe }, shrinkOne);
  if (process.stderr.isTTY) process.stderr.write(clearLine);
  if (found === null || found.shrunk === null) {
    const sentence =
      asked.kind === 'scenario'
        ? 'nothing to shrink: the run does not fail'
        : 'nothing to shrink: no similar scenario fails in the simulator; a higher --time-limit tries more';
    process.stdout.write(
      options.json === true ? `${JSON.stringify({ version: 1, shrunk: null, sentence })}\n` : `${sentence}\n`,
    );
    return asked.kind === 'scenario' ? exitStatus.valid : exitStatus.unknown;
  }
  const { before, shrunk } = found;
  const file = write(shrunk, options);
  const tookMs = Math.round(clock.nowNs() / 1e6);
  const { environment } = options;
  // Prints the scenario before playing it, because playing takes time and may be refused.
  if (environment === undefined || options.json !== true) print(shrunk, { before, file, tookMs, options });
  if (environment === undefined) return exitStatus.invalid;
  const request = { environment, tries, store: options.store, interrupts };
  const played = await playOnCluster(shrunk.scenario, request);
  if (options.json === true) print(shrunk, { before, file, tookMs, options, played });
  else {
    const judges = [shrunk.violation, shrunk.outcome.violation].flatMap((one) => (one === null ? [] : [one.judge]));
    process.stdout.write(`${playedLines(played, environment, judges).join('\n')}\n`);
  }
  return exitStatus.invalid;
}

/**
 * Writes to `--out` or into the store, where `replay` finds it by its directory. @throws OperatingError
 * STORE_NOT_WRITABLE
 */
function write({ scenario, outcome }: Shrunk, { out, store }: ShrinkOptions): string {
  const text = scenarioText(scenario);
  try {
    if (out !== undefined) {
      writeFileSync(out, text);
      return out;
    }
    const directory = newDirectory(join(store, 'shrunk'), timeStamp(new Date()));
    const file = join(directory, keptFiles.scenario);
    writeFileSync(file, text);
    writeJson(join(directory, keptFiles.outcome), outcome);
    return shownPath(file);
  } catch (error) {
    const where = out ?? store;
    throw new OperatingError('STORE_NOT_WRITABLE', `cannot write to ${where}; choose a different path with --out.`, {
      cause: error,
    });
  }
}

type Printing = Readonly<{
  before: SimScenario;
  file: string;
  tookMs: number;
  options: ShrinkOptions;
  played?: readonly Played[];
}>;

function print(
  { scenario, outcome, violation, runs, isMinimal }: Shrunk,
  { before, file, tookMs, options, played }: Printing,
): void {
  const { names, events } = recordRun(scenario);
  const rows = diagramRows(eventsAround(events, null, false), names);
  if (options.svg !== undefined) writeFileSync(options.svg, diagramSvg(rows, names, scenario.because));
  if (options.json === true) {
    const asInFile = { ...scenario, system: systemJson(scenario.system) };
    const printed = {
      version: 1,
      file,
      runs,
      isMinimal,
      durationMs: tookMs,
      scenario: asInFile,
      outcome,
      violation,
      played,
    };
    process.stdout.write(`${JSON.stringify(printed)}\n`);
    return;
  }
  const left = Math.max(0, rows.length - rowsMax);
  const lines = [
    ...headLines(scenario),
    ...(left === 0 ? [] : [`${left} earlier rows are hidden; "replay" shows them.`]),
    ...diagramText(rows.slice(left), names),
    ...outcomeLines(outcome),
    ...(violation.fingerprint === outcome.violation?.fingerprint
      ? []
      : [`Preserved violation, which real nodes can show: ${violation.judge}: ${violation.message}`]),
    `From ${sizeText(before)} to ${sizeText(scenario)} in ${runs} runs and ${(tookMs / 1000).toFixed(1)} s; ` +
      (isMinimal ? 'nothing more can be removed.' : 'stopped early: more may be removable.'),
    `Repeat: npx ballotproof replay ${shellQuoted(file)}`,
  ];
  process.stdout.write(`${lines.join('\n')}\n`);
}

function sizeText({ operations, faults, messages }: SimScenario): string {
  const count = (what: string, { length }: readonly unknown[]): string => `${length} ${what}${length === 1 ? '' : 's'}`;
  return `${count('operation', operations)}, ${count('fault', faults)} and ${count('message rule', messages)}`;
}

const clearLine = '\r\u001b[K';

/** Shows progress on stderr: as one updated line on a terminal, otherwise as a line per step. */
function showProgress(): (progress: ShrinkProgress) => void {
  let last = '';
  return ({ runs, step, best }) => {
    if (process.stderr.isTTY) {
      process.stderr.write(`${clearLine}${runs} runs, ${step}: ${sizeText(best)}`);
    } else if (step !== last) {
      process.stderr.write(`${step}: ${sizeText(best)}\n`);
    }
    last = step;
  };
}
