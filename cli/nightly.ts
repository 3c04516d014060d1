import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { askedWorkers, exitStatus, UsageError } from '#foundation';
import type { ClusterAccess } from '#harness/cluster';
import {
  mergeNights,
  type NightlyOptions,
  type NightSummary,
  nightOnWorkers,
  nightScreen,
  nightVerdicts,
  runNight,
} from '#harness/nightly';
import type { Trial } from '#harness/search';
import { runFiles } from '#harness/stored';
import { programOrigin } from '#systems';
import { buildNightImages } from './build-night-images.ts';
import { type HelpPage, withHelp } from './help-page.ts';
import { jsonHelp, storeDefault, storeHelp } from './help-texts.ts';
import { printResult, say } from './print.ts';
import { refuseWrongCommands } from './refuse-wrong-commands.ts';
import { isShrunkToScenario } from './search/shrink.ts';
import { storedPlan } from './search/stored-plan.ts';
import { terminalRunner } from './terminal-runner.ts';
import { onOption, workersCluster } from './workers-cluster.ts';

type NightImages = Parameters<typeof runNight>[1]['buildImages'];
type Options = NightlyOptions & Readonly<{ json?: boolean; workers?: string }>;

/** Adds options and the action to the `nightly` command. */
export function addNightly(nightly: Command, end: (status: number) => void): void {
  withHelp(nightly, nightlyHelp)
    .argument('<file>', 'the suite, a YAML file; docs/nightly.md describes it')
    .option('--time-limit <time>', 'total time limit, such as 15m or 1h30m; overrides the one in the file')
    .option('--shard <k/n>', 'run only the k-th of n parts of the tests, such as 3/16')
    .option(...onOption)
    .option('--workers <n>', 'with --on kubernetes, the number of shards')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (file: string, options: Options) => {
      end(await night(file, options, workersCluster(nightly)));
    });
  withHelp(nightly.command('merge'), mergeHelp)
    .argument('<stores...>', 'the results folders of the shards')
    .description('merge the latest nightly runs of all shards')
    .action(async (stores: readonly string[]) => {
      const options = nightly.opts<Options>();
      end(printNight(await mergeNights(stores, { store: options.store, say }), options));
    });
}

const exampleNight = 'nightly examples/built-in-night.yaml --time-limit 15m';

const nightlyHelp: HelpPage = {
  rare: ['--on', '--workers'],
  notes: [
    'A test without --system tests the built-in node. After an interruption, the same command continues the nightly run.',
  ],
  statuses:
    '0 nothing needs attention, 1 a bug or a broken test needs attention, 2 nothing was proved or it was interrupted, 254 wrong usage',
  example: [exampleNight],
};

const mergeHelp: HelpPage = {
  usual: { stores: true, '--store': 'results folder for the merged nightly run', '--json': true },
  example: [
    ...[1, 2].map((part) => `${exampleNight} --shard ${part}/2 --store part-${part}`),
    'nightly merge part-1 part-2',
  ],
};

/** Prints the answer while signals are still handled, and returns the exit status. `cluster` null: it runs on this machine. */
async function night(file: string, options: Options, cluster: ClusterAccess | null): Promise<number> {
  const { store, shard, workers } = options;
  if (cluster === null && workers !== undefined) throw new UsageError('--workers needs --on kubernetes.');
  if (cluster !== null && shard !== undefined) throw new UsageError('--shard and --on kubernetes cannot be combined.');
  using runner = terminalRunner(store, {
    hasDecoys: false, // its command has them, and then gets some seconds to check the run so far
    stopping: 'stopping; the same command continues the nightly run later',
    isQuiet: true,
  });
  const buildImages: NightImages = (tests, signal) => buildNightImages(tests, { store, signal, say });
  const request = {
    ...options,
    refuseWrongCommands,
    buildImages,
    shrinksPlan,
    originOf: programOrigin,
    signal: runner.stop,
    ...(runner.show && { show: runner.show }),
    say,
  };
  if (cluster === null) return printNight(await runNight(file, request), options);
  const trials = new Map<string, readonly Trial[]>();
  const summary = await nightOnWorkers(file, {
    ...request,
    refuseWrongCommands: (suite, tests) => refuseWrongCommands(suite, tests, trials),
    cluster,
    workers: askedWorkers(workers),
    runner,
    abandon: runner.abandon,
    trials,
  });
  return printNight(summary, options);
}

async function shrinksPlan(directory: string): Promise<boolean> {
  const run = existsSync(runFiles(directory).plan) ? await storedPlan({ kind: 'stored', directory }) : null;
  return run !== null && !isShrunkToScenario(run);
}

/** Returns 0 if nothing needs attention, 1 if something does, and 2 if the night proved nothing. */
function printNight(summary: NightSummary, options: Options): number {
  const text = nightScreen(summary, resolve(options.store));
  printResult(options, summary, () => text);
  if (options.json === true) process.stderr.write(text);
  return exitStatus[nightVerdicts[summary.verdict].kind];
}
