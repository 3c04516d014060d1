import { existsSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { askedWorkers, durationMs, oneOf, orElse, UsageError, unpackedPath, wholeNumber } from '#foundation';
import { YamlValue } from '#harness/plan';
import { fileEnvironments, retestRun } from '#harness/search';
import { runFiles } from '#harness/stored';
import { retestedSystems, type SystemChange } from '#systems';
import { type HelpPage, withHelp } from '../help-page.ts';
import { jsonHelp, storeDefault, storeHelp } from '../help-texts.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { printTested, type RetestFilesRequest, retestFiles } from './retest-files.ts';

export type RetestOptions = SystemChange &
  Readonly<{ seeds?: string; seed?: string; timeLimit: string; workers?: string; store: string; json?: boolean }>;

/** Adds options and the action to the `retest` command. */
export function addRetest(command: Command, end: (status: number) => void): void {
  withHelp(command, retestHelp)
    .argument('<run or files...>', 'directory of a failing run, such as store/latest, or regression tests')
    .option('--system <file>', 'definition of the new program (default: the same file)')
    .option(
      '--set <key=value>',
      'a setting of the new program; can be repeated',
      (one: string, others: readonly string[] | undefined) => [...(others ?? []), one],
    )
    .option('--image <name>', 'image of the new program')
    .option('--environment <name>', 'where to run: sim, docker or process (default: as the regression test says)')
    .option('--seeds <n>', 'number of seeds; a run gets more if its rate needs them (default: as many as that needs)')
    .option('--seed <n>', 'first seed of each regression test (default: 1)')
    .option('--time-limit <time>', 'stop with the seeds that have ended; each regression test has this time', '10m')
    .option('--workers <n>', 'simulations at once (default: one for each core)')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (paths: readonly string[], options: RetestOptions) => end(await retestCommand(paths, options)));
}

/** @throws UsageError */
export function askedRetest({ seed = '1', seeds, timeLimit, workers }: RetestOptions): RetestFilesRequest {
  return {
    seed: wholeNumber('--seed', seed, 0, 2 ** 52),
    runs: seeds === undefined ? null : wholeNumber('--seeds', seeds, 1, 1_000_000),
    timeLimitMs: durationMs('--time-limit', timeLimit, { bare: 'seconds' }),
    workers: askedWorkers(workers),
  };
}

async function retestCommand(given: readonly string[], options: RetestOptions): Promise<number> {
  const paths = given.map((path) => unpackedPath(path, existsSync));
  const request = askedRetest(options);
  const directory =
    paths.find((path) => !orElse(() => statSync(path).isFile(), /\.ya?ml$/.test(path))) ??
    unmeasuredRun(paths, options);
  if (directory === undefined) return retestFiles(paths, options, request);
  if (!existsSync(runFiles(directory).plan))
    throw new UsageError(
      `${directory} is not the directory of a run; give one such as store/latest, or regression tests such as faults/*.yaml.`,
    );
  if (paths.length > 1) throw new UsageError(`${directory} is a run; give either one run, or regression tests.`);
  if (options.seed !== undefined) throw new UsageError('--seed works only for regression tests; leave it out.');
  const { store } = options;
  const environment = options.environment && oneOf('--environment', options.environment, fileEnvironments);
  const systems = await retestedSystems(directory, options);
  using runner = terminalRunner(store, { stopping: 'stopping: an unfinished test ends unknown', isQuiet: true });
  return printTested([await retestRun(systems, { ...request, runner, store, environment })], options);
}

/** The run of a single test file that has a failure and no rate. Only with that run can the old program be measured. */
function unmeasuredRun([path, ...others]: readonly string[], { seed, seeds }: RetestOptions): string | undefined {
  if (path === undefined || others.length > 0 || (seed ?? seeds) !== undefined) return undefined;
  const { directory, plan, test } = runFiles(dirname(path));
  if (resolve(test) !== resolve(path) || !existsSync(plan)) return undefined;
  const yaml = YamlValue.read(path);
  return yaml.at('failure') !== yaml && yaml.at('failed') === yaml ? directory : undefined;
}

const retestHelp: HelpPage = {
  notes: [
    'A replay that passes does not prove a fix, because a changed program behaves differently under the same seed. So this command runs a regression test with many seeds. A failing run stays in STORE/tries.',
    'A file gets as many runs as its recorded rate of failure needs, and has to reach the code and do the work that the failing runs did. Any violation fails it, unless "known" of the definition lists it.',
    'For a run, it takes the regression test of that run. If the file lacks a rate, it measures the old program: the copy that Ballotproof has kept of a simulated one, or the system without --system, --set and --image. Give a failure from real nodes or another machine to "replay" or "retest" before you fix it.',
  ],
  statuses:
    '0 the failure is gone, 1 the new program fails in any way, 2 the rate of the failure is not known, the new program completes far fewer operations, a step takes no effect or the code of the bug is not reached, 254 wrong usage, 255 internal error',
  condition: 'after you have fixed the failure of the last run',
  example: ['retest store/latest'],
};
