import type { Command } from 'commander';
import { findRun, huntDefaults, type ReplayOptions, replay, rowsDefault, scenarioFlags } from '#cluster-node/system';
import { UsageError } from '#foundation';
import { exitStatus } from '#harness/judge';
import { builtInHeading, jsonHelp, storeDefault, storeHelp, unitsHelp } from '../help-texts.ts';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { onOption, workersCluster } from '../workers-cluster.ts';
import { huntCommand } from './hunt.ts';
import {
  huntSystemCommand,
  isSystemHunt,
  type SystemHuntOptions,
  systemHuntLimit,
  withSystemOptions,
} from './hunt-system.ts';
import { type ShrinkOptions, shrinkCommand, shrinkDefaults } from './shrink.ts';
import { type InspectOptions, type PlanOptions, planDefaults, replayPlanCommand, storedPlan } from './stored-plan.ts';

/** Adds options and the action to the `hunt` command. */
export function addHunt(command: Command, end: (status: number) => void): void {
  withSystemOptions(command)
    .argument('[scenario]', 'built-in node: scenario file to run with each seed (default: each seed draws its own)')
    .option('--seed <n>', 'first seed (default: random)')
    .option('--seeds <n>', 'number of seeds (default: as many as the time limit allows)')
    .option(
      '--time-limit <time>',
      `time limit of the hunt, in seconds or such as 10m (default: ${systemHuntLimit}; built-in node: ${huntDefaults.timeLimit}; none with --seeds)`,
    )
    .option('--workers <n>', 'number of simulations at the same time (default: one for each core)')
    .option(...onOption)
    .option('--continue', 'hunt on after a failure');
  withSharedOptions(command)
    .option(
      '--seed-limit <time>',
      'time limit of one seed, in seconds or such as 2m; a slower seed is skipped and reported',
      huntDefaults.seedLimit,
    )
    .addHelpText('after', huntHelp)
    .action(async (file: string | undefined, options: Parameters<typeof huntCommand>[1] & SystemHuntOptions) => {
      if (isSystemHunt(command, file)) return end(await huntSystemCommand(options, command));
      if (workersCluster(command) !== null)
        throw new UsageError(
          '--on kubernetes needs --system. To hunt in the built-in node there, put the hunt into a night.',
        );
      end(await huntCommand(file, options));
    });
}

/** Adds options and the action to the `replay` command. */
export function addReplay(command: Command, end: (status: number) => void): void {
  command
    .argument('<run>', runHelp)
    .option('--tries <n>', `number of runs of a defined system (default: ${planDefaults.tries}; simulated: 1)`)
    .option(
      '--until <moment>',
      'stop a simulated run at a time such as 12.4s, at op=NUMBER, log=TEXT or NODE:LINE (built-in node: after this event number)',
    )
    .option(
      '--core <node>',
      'stop, and leave core files: of these nodes, at --until or at their first crash; or "answer", in the call that sends the wrong answer',
    )
    .option('--messages', 'add the messages of a simulated run to its page, as text, and as a capture for Wireshark')
    .option(
      '--around <what>',
      'with --messages, the time that the page shows; built-in node: only events near an instance (3), a time (1200ms) or a node (n1)',
    )
    .option('--system <file>', systemHelp);
  withSharedOptions(command)
    .option('--rows <n>', 'maximum number of diagram rows; the last ones are shown', rowsDefault)
    .option('--all', 'show heartbeats as well')
    .option('--svg <file>', 'write the diagram as SVG')
    .addHelpText('after', replayHelp)
    .action(async (run: string, options: ReplayOptions & PlanOptions) => end(await replayCommand(run, options)));
}

async function replayCommand(what: string, options: ReplayOptions & PlanOptions & InspectOptions): Promise<number> {
  const run = await storedPlan(findRun(what, options), 'replay', options.system);
  if (run !== null) return replayPlanCommand(run, options);
  if (options.core !== undefined || options.messages !== undefined)
    throw new UsageError(
      '--core and --messages work only for simulated runs of a defined system. The built-in node has a diagram without them.',
    );
  if (options.tries !== undefined) {
    throw new UsageError(
      '--tries works only for runs of a defined system; the built-in node is replayed exactly, once.',
    );
  }
  const { verdict, result, text } = await replay(what, options, terminalRunner);
  printResult(options, result, () => text);
  return exitStatus[verdict];
}

/** Adds options and the action to the `shrink` command. */
export function addShrink(command: Command, end: (status: number) => void): void {
  command
    .argument('<run>', runHelp)
    .option(
      '--time-limit <time>',
      `time limit, in seconds or such as 2m; the smallest failure found by then is the result (default: ${planDefaults.timeLimit} for a plan, ${shrinkDefaults.timeLimit} for a scenario)`,
    )
    .option(
      '--tries <n>',
      `number of runs on real nodes that measure the failure rate (default: ${planDefaults.tries})`,
    )
    .option('--workers <n>', 'simulations of a defined system at the same time (default: one for each core)')
    .option(
      '--out <file>',
      'file for a copy of the result as JSON, or for the small scenario (default: STORE/shrunk/TIME/scenario.json)',
    )
    .option('--system <file>', systemHelp);
  withSharedOptions(command)
    .option(
      '--keep <what>',
      `harm: the violation that clients see, if any; rule: the first rule that was broken (default: ${shrinkDefaults.keep})`,
    )
    .option('--environment <name>', 'play the small scenario on real nodes too, message by message: process or docker')
    .option('--svg <file>', 'write a diagram of the small scenario as SVG')
    .addHelpText('after', shrinkHelp)
    .action(async (run: string, options: ShrinkOptions) => end(await shrinkCommand(run, options)));
}

const systemHelp = 'the definition of the run, if it is not found by itself';
const runHelp =
  'directory of a run, such as store/latest; built-in node: also a scenario file, or a seed with the options given to "hunt"';

/** Adds the options for the output, and then those for scenarios drawn from seeds. Later options belong to the built-in node too. */
function withSharedOptions(command: Command): Command {
  command.option('--store <dir>', storeHelp, storeDefault).option('--json', jsonHelp).optionsGroup(builtInHeading);
  for (const [, flags, help] of scenarioFlags) command.option(flags, help);
  return command;
}

const huntHelp = `
With --system it runs real nodes, one run after the other, and stores a failing run in STORE/tries. It draws only faults
that the system has to survive, and only settings that its definition offers in "hunt". Other options of "run", such as
--nodes, --quorums or --rate, apply to every run; --seeds is the number of runs.
With --environment sim it simulates the system on all cores, and runs some seeds twice to see that they repeat.
Without --system it simulates the built-in node, and stores a failing run in STORE/hunts/TIME/seed-N/.
Pass the directory of a failing run to "replay" or "shrink".

${unitsHelp}
Exit status: 0 no seed failed, 1 a violation, 2 a seed exceeded its time limit or no run finished
(with --system: or most runs ended unknown, or a seed did not repeat), 254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof hunt --system etcd --workload register --set reads=serializable --time-limit 15m
Example: ballotproof hunt --system etcd --environment sim --time-limit 10m
Example: ballotproof hunt --mutant no-k2a --seed 1 --seeds 500`;

const replayHelp = `
A run of a defined system is run again --tries times, with its plan and the targets that were really hit.
So is a shrunk plan of the built-in node on real nodes.
A simulated run of a defined system is run once and compared with the stored run; the first difference is shown.
Exit status: 1 it failed again, 0 it never did, 2 unknown.
With --until or --core it stops early, and leaves the files, logs and cores of the nodes in STORE/moments.
Exit status: 0 it was the same run up to then, 2 it was not.

The built-in node repeats exactly. A simulated run is repeated and compared byte by byte;
with --until up to that event, and without a verdict.
A run on processes or containers is repeated for each node separately, without a diagram.
Exit status: 0 no violation (processes, containers: every node matched the record), 1 a violation, 2 it differs from the record,
254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof replay store/latest --messages
Example: ballotproof replay store/latest --core answer
Example: ballotproof replay testdata/directed/10-no-k2a.json --around 1`;

const shrinkHelp = `
A run of a defined system is shrunk to a smaller plan: fewer faults, less time, fewer clients, keys and nodes. So is a
run of the built-in node with another workload than register and append. The result says which faults are needed.
A simulated run of a defined system is shrunk further, to the single operations that are needed.
Everything else is shrunk to a scenario of the simulator. If the broken rule harms clients, it shows that harm.
Every step keeps the fingerprint of the failure. Ctrl-C keeps the smallest failure so far.

Exit status: 1 a small failure was found, 0 the scenario does not fail, 2 the failure did not come back,
254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof shrink store/latest
Example: ballotproof shrink testdata/directed/10-no-k2a.json --out small.json`;
