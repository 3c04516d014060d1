import { existsSync } from 'node:fs';
import type { Command } from 'commander';
import { askedWorkers, durationMs, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { runFiles } from '#harness/run';
import { retest, retestedText, usualSeeds } from '#harness/search';
import { retestedSystems, type SystemChange } from '#systems';
import { type HelpPage, withHelp } from '../help-page.ts';
import { jsonHelp, storeDefault, storeHelp } from '../help-texts.ts';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';

type RetestOptions = SystemChange &
  Readonly<{ seeds?: string; timeLimit: string; workers?: string; store: string; json?: boolean }>;

/** Adds options and the action to the `retest` command. */
export function addRetest(command: Command, end: (status: number) => void): void {
  withHelp(command, retestHelp)
    .argument('<run>', 'directory of a failing simulated run, such as store/latest or a result of "shrink"')
    .option('--system <file>', 'definition of the new program (default: the same file)')
    .option(
      '--set <key=value>',
      'a setting of the new program; can be repeated',
      (one: string, others: readonly string[] | undefined) => [...(others ?? []), one],
    )
    .option('--image <name>', 'image of the new program')
    .option('--seeds <n>', `number of seeds (default: ${usualSeeds}, or as many as a clear answer takes)`)
    .option('--time-limit <time>', 'stop with the seeds that have ended', '10m')
    .option('--workers <n>', 'simulations at once (default: one for each core)')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (run: string, options: RetestOptions) => end(await retestCommand(run, options)));
}

async function retestCommand(directory: string, options: RetestOptions): Promise<number> {
  const { store } = options;
  const seeds = options.seeds === undefined ? null : wholeNumber('--seeds', options.seeds, 1, 1_000_000);
  const timeLimitMs = durationMs('--time-limit', options.timeLimit, { bare: 'seconds' });
  const workers = askedWorkers(options.workers);
  if (!existsSync(runFiles(directory).plan))
    throw new UsageError(`${directory} is not the directory of a run; give one such as store/latest.`);
  const { run, changed } = await retestedSystems(directory, options);
  using runner = terminalRunner(store, {
    stopping: 'stopping: the seeds that have ended are the result',
    isQuiet: true,
  });
  const result = await retest(run, changed, { runner, store, seeds, timeLimitMs, workers });
  printResult(options, result, () => retestedText(result));
  return exitStatus[result.verdict];
}

const retestHelp: HelpPage = {
  notes: [
    'A replay that passes does not prove a fix, because a changed program behaves differently under the same seed. So this command tries many seeds on the old and the new program. You can overwrite the old program, because Ballotproof has kept a copy. A failing run stays in STORE/tries.',
  ],
  statuses:
    '0 the failure is gone, 1 the new program fails in any way, 2 the old program fails too rarely or the new one completes far fewer operations, 254 wrong usage, nothing has changed or the old program is gone, 255 internal error',
  condition: 'after you have fixed the failure of the last run',
  example: ['retest store/latest'],
};
