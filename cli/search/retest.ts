import { existsSync, statSync } from 'node:fs';
import { relative } from 'node:path';
import type { Command } from 'commander';
import { askedWorkers, durationMs, exitStatus, orElse, UsageError, unpackedPath, wholeNumber } from '#foundation';
import { readExplained } from '#harness/report';
import { exactFinding, exactRuns, retestedText, retestFailure, usualSeeds } from '#harness/search';
import { runFiles } from '#harness/stored';
import { retestedSystems, type SystemChange } from '#systems';
import { type HelpPage, withHelp } from '../help-page.ts';
import { jsonHelp, storeDefault, storeHelp } from '../help-texts.ts';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { type RetestFilesRequest, retestFiles } from './retest-files.ts';

export type RetestOptions = SystemChange &
  Readonly<{ seeds?: string; seed?: string; timeLimit: string; workers?: string; store: string; json?: boolean }>;

/** Adds options and the action to the `retest` command. */
export function addRetest(command: Command, end: (status: number) => void): void {
  withHelp(command, retestHelp)
    .argument('<run or files...>', 'directory of a failing run, such as store/latest, or test files')
    .option('--system <file>', 'definition of the new program (default: the same file)')
    .option(
      '--set <key=value>',
      'a setting of the new program; can be repeated',
      (one: string, others: readonly string[] | undefined) => [...(others ?? []), one],
    )
    .option('--image <name>', 'image of the new program')
    .option('--seeds <n>', `number of seeds (default: ${usualSeeds}, or as many as a clear answer takes)`)
    .option('--seed <n>', 'first seed of each test file (default: 1)')
    .option('--time-limit <time>', 'stop with the seeds that have ended; each test file has this time', '10m')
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
  const directory = paths.find((path) => !orElse(() => statSync(path).isFile(), /\.ya?ml$/.test(path)));
  if (directory === undefined) return retestFiles(paths, options, request);
  if (!existsSync(runFiles(directory).plan))
    throw new UsageError(
      `${directory} is not the directory of a run; give one such as store/latest, or test files such as faults/*.yaml.`,
    );
  if (paths.length > 1) throw new UsageError(`${directory} is a run; give either one run, or test files.`);
  if (options.seed !== undefined) throw new UsageError('--seed works only for test files; leave it out.');
  const ended = await retestRun(directory, options, request);
  // Fewer runs than the rate of the file needs would not rule out luck.
  return 'test' in ended
    ? retestFiles([relative('.', ended.test)], options, { ...request, runs: ended.runs })
    : ended.status;
}

async function retestRun(
  directory: string,
  options: RetestOptions,
  { runs: seeds, timeLimitMs, workers }: RetestFilesRequest,
): Promise<Readonly<{ status: number } | { test: string; runs: number }>> {
  const { store } = options;
  const systems = await retestedSystems(directory, options);
  using runner = terminalRunner(store, {
    stopping: 'stopping: the seeds that have ended are the result',
    isQuiet: true,
  });
  const result = await retestFailure(systems, { runner, store, seeds, timeLimitMs, workers });
  if ('test' in result) return result;
  const [run = systems.run] = exactRuns(systems.run);
  // Steps that are in doubt may be those of the bug that is fixed.
  const explained = exactFinding(systems.run.files)?.isDoubtful === true ? null : readExplained(run.files);
  printResult(options, result, () => retestedText(result, explained));
  return { status: exitStatus[result.verdict] };
}

const retestHelp: HelpPage = {
  notes: [
    'A replay that passes does not prove a fix, because a changed program behaves differently under the same seed. So this command tries many seeds on the old and the new program. You can overwrite the old program, because Ballotproof has kept a copy. A failing run stays in STORE/tries.',
    'Give a failure from real nodes or another machine to "replay" before you fix it.',
    'A test file, which a hunt or "export --test" writes, needs no old program. It gets as many runs as its recorded rate of failure needs, and has to reach the code and do the work that the failing runs did. Any violation fails it, unless "known" of the definition lists it.',
  ],
  statuses:
    '0 the failure is gone, 1 the new program fails in any way, 2 the old program is gone or fails too rarely, the new one completes far fewer operations, a step takes no effect or the code of the bug is not reached, 254 wrong usage or nothing has changed, 255 internal error',
  condition: 'after you have fixed the failure of the last run',
  example: ['retest store/latest'],
};
