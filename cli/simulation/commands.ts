import type { Command } from 'commander';
import { exitStatus } from '#harness/judge';
import { huntDefaults, type ReplayOptions, replay, rowsDefault, scenarioFlags } from '#systems';
import { jsonHelp, storeDefault, storeHelp, unitsHelp } from '../help-texts.ts';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { huntCommand } from './hunt.ts';
import { type ShrinkOptions, shrinkCommand, shrinkDefaults } from './shrink.ts';

/** Adds options and the action to the `hunt` command. */
export function addHunt(command: Command, end: (status: number) => void): void {
  command
    .argument('[scenario]', 'scenario file to run with each seed (default: each seed draws its own scenario)')
    .option('--seed <n>', 'first seed (default: random)')
    .option('--seeds <n>', 'number of seeds (default: as many as the time limit allows)')
    .option(
      '--time-limit <time>',
      `time limit of the hunt, in seconds or such as 10m (default: ${huntDefaults.timeLimit}; none with --seeds)`,
    )
    .option(
      '--seed-limit <time>',
      'time limit of one seed, in seconds or such as 2m; a slower seed is skipped and reported',
      huntDefaults.seedLimit,
    )
    .option('--workers <n>', 'number of threads (default: one for each core)')
    .option('--continue', 'continue after a failure');
  withScenarioOptions(command)
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .addHelpText('after', huntHelp)
    .action(async (file: string | undefined, options: Parameters<typeof huntCommand>[1]) =>
      end(await huntCommand(file, options)),
    );
}

/** Adds options and the action to the `replay` command. */
export function addReplay(command: Command, end: (status: number) => void): void {
  command
    .argument('<run>', runHelp)
    .option('--until <event>', 'stop after this event number')
    .option('--around <what>', 'show only events near an instance (3), a time (1200ms) or a node (n1)')
    .option('--rows <n>', 'maximum number of diagram rows; the last ones are shown', rowsDefault)
    .option('--all', 'show heartbeats as well')
    .option('--svg <file>', 'write the diagram as SVG');
  withScenarioOptions(command)
    .option('--json', jsonHelp)
    .addHelpText('after', replayHelp)
    .action(async (run: string, options: ReplayOptions & Readonly<{ json?: boolean }>) => {
      const { verdict, result, text } = await replay(run, options, terminalRunner);
      printResult(options, result, () => text);
      end(exitStatus[verdict]);
    });
}

/** Adds options and the action to the `shrink` command. */
export function addShrink(command: Command, end: (status: number) => void): void {
  command
    .argument('<run>', `${runHelp}; must be a failing run`)
    .option('--out <file>', 'file for the small scenario (default: STORE/shrunk/TIME/scenario.json)')
    .option(
      '--time-limit <time>',
      'time limit, in seconds or such as 2m; the smallest scenario found by then is the result',
      shrinkDefaults.timeLimit,
    )
    .option(
      '--keep <what>',
      'harm: the violation that clients see, if any; rule: the first rule that was broken',
      shrinkDefaults.keep,
    )
    .option('--environment <name>', 'play the small scenario on real nodes too, message by message: process or docker')
    .option('--tries <n>', 'with --environment: number of attempts', shrinkDefaults.tries)
    .option('--svg <file>', 'write a diagram of the small scenario as SVG');
  withScenarioOptions(command)
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .addHelpText('after', shrinkHelp)
    .action(async (run: string, options: ShrinkOptions) => end(await shrinkCommand(run, options)));
}

const runHelp = 'directory of a run, scenario file, or seed (with the options given to "hunt")';

/** Adds the options for scenarios generated from seeds. */
function withScenarioOptions(command: Command): Command {
  command.optionsGroup('Scenarios drawn from a seed:');
  for (const [, flags, help] of scenarioFlags) command.option(flags, help);
  return command.optionsGroup('Options:');
}

const huntHelp = `
A failing run is stored in STORE/hunts/TIME/seed-N/. Pass that directory to "replay" or "shrink".

${unitsHelp}
Exit status: 0 no seed failed, 1 a violation, 2 a seed exceeded its time limit or no run finished, 254 wrong usage,
255 Ballotproof itself failed.
Example: ballotproof hunt --mutant no-k2a --seed 1 --seeds 500`;

const replayHelp = `
A simulated run is repeated and compared byte by byte; with --until up to that event, and without a verdict.
A run on processes or containers is repeated for each node separately, without a diagram.

Exit status: 0 no violation (processes, containers: every node matched the record), 1 a violation, 2 it differs from the record,
254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof replay testdata/directed/10-no-k2a.json --around 1`;

const shrinkHelp = `
If the broken rule harms clients, the small scenario shows that harm. Every step keeps the fingerprint of the failure.
Ctrl-C keeps the smallest scenario so far.

Exit status: 1 a small failing scenario was found, 0 the run does not fail, 2 nothing similar to the run fails in the
simulator, 254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof shrink testdata/directed/10-no-k2a.json --out small.json`;
