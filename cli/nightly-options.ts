import type { Command } from 'commander';
import { jsonHelp, storeDefault, storeHelp } from './help-texts.ts';
import { mergeCommand, type NightlyOptions, nightlyCommand } from './nightly.ts';

/** Adds options and the action to the `nightly` command. */
export function addNightly(nightly: Command, end: (status: number) => void): void {
  nightly
    .argument('<file>', 'the suite, a YAML file; docs/nightly.md describes it')
    .option('--time-limit <time>', 'total time limit, such as 15m or 1h30m; overrides the one in the file')
    .option('--shard <k/n>', 'run only the k-th of n parts of the tests, such as 3/16')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .addHelpText(
      'after',
      `
Exit status: 0 nothing needs attention, 1 something new, 2 nothing was proved, or interrupted (the same command
continues), 254 wrong usage.
Example: ballotproof nightly nightly.yaml --time-limit 15m`,
    )
    .action(async (file: string, options: NightlyOptions) => end(await nightlyCommand(file, options)));
  nightly
    .command('merge <stores...>')
    .description('merge the latest nights of all shards')
    .configureHelp({ showGlobalOptions: true })
    .addHelpText('after', '\nExample: ballotproof nightly merge part-1/store part-2/store')
    .action(async (stores: readonly string[]) => end(await mergeCommand(stores, nightly.opts<NightlyOptions>())));
}
