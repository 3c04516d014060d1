import { randomInt } from 'node:crypto';
import { availableParallelism } from 'node:os';
import { durationMs, SystemClock, shellQuoted, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { sourceCommit, timeStamp } from '#harness/runner';
import {
  hunt,
  huntReport,
  huntText,
  type ReportedFailure,
  type ScenarioSource,
  type SeedResult,
  scenarioOf,
} from '#simulator';
import { drawOptions, firstScenarioFlag, HuntStore, readScenarioFile, type ScenarioOptions, toFlags } from '#systems';
import { Interrupts } from '../interrupts.ts';
import { showHunt } from './show-hunt.ts';

/** The options of `hunt` as given by commander. */
export type HuntOptions = ScenarioOptions &
  Readonly<{
    seed?: string;
    seeds?: string;
    timeLimit?: string;
    seedLimit: string;
    workers?: string;
    continue?: boolean;
    store: string;
    json?: boolean;
  }>;

export const huntDefaults = { timeLimit: '60', seedLimit: '60' } as const;

const stopping = 'stopping: the report covers the results so far';

/**
 * Runs seeds until the last one, the time limit or a failure. Exit status 0: no failure, 1: a failure, 2: a seed
 * exceeded its time limit, or no run finished.
 */
export async function huntCommand(file: string | undefined, options: HuntOptions): Promise<number> {
  const { source, firstSeed, seeds, timeLimitMs, seedLimitMs, workers } = planHunt(file, options);
  const clock = new SystemClock();
  const store = new HuntStore(options.store, timeStamp(new Date()));
  using interrupts = new Interrupts((line) => process.stderr.write(`${line}\n`), { clock, stopping });
  say(`hunting ${sourceText(file, options)}from seed ${firstSeed} on ${workers} workers`);
  using view = showHunt(clock);
  const tally = await hunt({
    source,
    firstSeed,
    seeds,
    timeLimitMs,
    seedLimitMs,
    workers,
    continues: options.continue === true,
    clock,
    stop: interrupts.stop,
    observe: (result, soFar) => {
      keepFailure(result, source, store);
      view.show(soFar);
    },
  });
  view.end(tally);
  const commit = await sourceCommit();
  const kept = ({ seed }: Readonly<{ seed: number }>): Pick<ReportedFailure, 'directory' | 'command'> => {
    const directory = store.directoryOf(seed);
    const asked = file === undefined ? `${seed}${toFlags(options)}` : `${shellQuoted(file)} --seed ${seed}`;
    const again = directory === null ? asked : shellQuoted(directory);
    return { directory, command: `npx ballotproof replay ${again}   # at ${commit ?? 'an unknown commit'}` };
  };
  const tookMs = Math.round(clock.nowNs() / 1e6);
  const report = huntReport(tally, { commit, firstSeed, wanted: seeds, durationMs: tookMs, workers }, kept);
  store.finish(report);
  process.stdout.write(options.json === true ? `${JSON.stringify(report)}\n` : huntText(report));
  return exitStatus[report.verdict];
}

/** The scenarios and the limits of a hunt. Starts nothing. @throws UsageError */
export function planHunt(
  file: string | undefined,
  options: HuntOptions,
): Extent & Readonly<{ source: ScenarioSource }> {
  return { source: sourceOf(file, options), ...parseExtent(options) };
}

function keepFailure(result: SeedResult, source: ScenarioSource, store: HuntStore): void {
  if (result.kind !== 'ended' || result.outcome.violation === null) return;
  const { seed, outcome } = result;
  store.keep(seed, { scenario: scenarioOf(source, seed), outcome });
}

/** @throws UsageError */
function sourceOf(file: string | undefined, options: HuntOptions): ScenarioSource {
  if (file === undefined) return { kind: 'drawn', options: drawOptions(options) };
  const given = firstScenarioFlag(options);
  if (given !== undefined) throw new UsageError(`${file} and ${given} cannot be combined.`);
  return { kind: 'varied', scenario: readScenarioFile(file) };
}

function sourceText(file: string | undefined, options: ScenarioOptions): string {
  if (file !== undefined) return `${file}, varied, `;
  const asked = toFlags(options).trimStart();
  return asked === '' ? '' : `${asked}, `;
}

type Extent = Readonly<{
  firstSeed: number;
  seeds: number | null;
  timeLimitMs: number | null;
  seedLimitMs: number;
  workers: number;
}>;

/** Without a number of seeds there is a time limit. @throws UsageError */
function parseExtent({ seed, seeds, timeLimit, seedLimit, workers }: HuntOptions): Extent {
  const limit = timeLimit ?? (seeds === undefined ? huntDefaults.timeLimit : undefined);
  return {
    firstSeed: seed === undefined ? randomInt(2 ** 31) : wholeNumber('--seed', seed, 0, seedMax),
    seeds: seeds === undefined ? null : wholeNumber('--seeds', seeds, 1, seedsMax),
    timeLimitMs: limit === undefined ? null : durationMs('--time-limit', limit, { bare: 'seconds' }),
    seedLimitMs: durationMs('--seed-limit', seedLimit, { bare: 'seconds' }),
    workers: workers === undefined ? availableParallelism() : wholeNumber('--workers', workers, 1, workersMax),
  };
}

const workersMax = 256;
const seedsMax = 1_000_000_000;
const seedMax = Number.MAX_SAFE_INTEGER - seedsMax;

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
