import type { Command } from 'commander';
import { findRun, huntDefaults, type ReplayOptions, replay, rowsDefault, scenarioFlags } from '#cluster-node/simulator';
import { exitStatus, UsageError } from '#foundation';
import { traitsOf } from '#harness/plan';
import { type RepeatableRun } from '#harness/search';
import { sayFirst } from '../built-in-notice.ts';
import { type HelpPage, withHelp } from '../help-page.ts';
import { builtInHeading, exampleHunt, jsonHelp, storeDefault, storeHelp, unitsHelp } from '../help-texts.ts';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { onOption, workersCluster } from '../workers-cluster.ts';
import { huntCommand } from './hunt.ts';
import { isSystemHunt } from './hunt-kind.ts';
import {
  huntSystemCommand,
  regroupShared,
  type SystemHuntOptions,
  systemHuntLimit,
  withSystemOptions,
} from './hunt-system.ts';
import { type ShrinkOptions, shrinkCommand, shrinkDefaults } from './shrink.ts';
import { type InspectOptions, type PlanOptions, planDefaults, replayPlanCommand, storedPlan } from './stored-plan.ts';

/** Adds options and the action to the `hunt` command. */
export function addHunt(command: Command, end: (status: number) => void): void {
  withSystemOptions(withHelp(command, huntHelp))
    .argument('[scenario]', 'built-in node: scenario file to run with each seed (default: a random one for each seed)')
    .option('--seed <n>', 'first seed (default: random)')
    .option('--seeds <n>', 'number of seeds (default: as many as the time limit allows)')
    .option(
      '--time-limit <time>',
      `time limit of the hunt, in seconds or such as 10m (default: ${systemHuntLimit}; built-in node: ${huntDefaults.timeLimit}; none with --seeds)`,
    )
    .option(
      '--workers <n>',
      'the most runs at the same time (default: a simulation for each core, and as many real clusters as the load allows)',
    )
    .option(...onOption)
    .option('--continue', 'keep hunting after a failure');
  withSharedOptions(command)
    .option(
      '--seed-limit <time>',
      'time limit of one seed, in seconds or such as 2m; a slower seed is skipped and reported',
      huntDefaults.seedLimit,
    )
    .action(async (file: string | undefined, options: Parameters<typeof huntCommand>[1] & SystemHuntOptions) => {
      if (isSystemHunt(command, file)) return end(await huntSystemCommand(options, command));
      if (workersCluster(command) !== null)
        throw new UsageError(
          '--on kubernetes needs --system. To hunt in the built-in node there, put the hunt into the suite of a nightly run.',
        );
      end(await huntCommand(file, options));
    });
  regroupShared(command);
}

/** Adds options and the action to the `replay` command. */
export function addReplay(command: Command, end: (status: number) => void): void {
  withHelp(command, replayHelp)
    .argument('<run>', runHelp)
    .option(
      '--tries <n>',
      'number of runs. On the real nodes of the stored run, all are made, to measure how often it fails (default: search until the failure is back)',
    )
    .option(
      '--environment <name>',
      'the only place to look for the failure: sim, process or docker (default: the simulator, then the real nodes of the run)',
    )
    .option(
      '--until <moment>',
      'stop a simulated run at a time such as 12.4s, at op=NUMBER, log=TEXT or NODE:LINE (built-in node: after this event number)',
    )
    .option(
      '--core <node>',
      'write core files of these nodes, with commas, at --until or at the first crash of one of them. "--core answer" stops the node while it sends the wrong response, or with --until op=NUMBER the response to that operation',
    )
    .option('--messages', 'add the messages of a simulated run to its page, as text, and as a capture for Wireshark')
    .option(
      '--around <what>',
      'with --messages, the time that the page shows; built-in node: only events near an instance (3), a time (1200ms) or a node (n1)',
    )
    .option('--system <file>', systemHelp);
  withSharedOptions(command)
    .option(
      '--rows <n>',
      `maximum number of diagram rows; the last ones are shown (default: one screen; ${rowsDefault} with --around, --until, --all or --svg)`,
    )
    .option('--all', 'show heartbeats as well')
    .option('--svg <file>', 'write the diagram as SVG')
    .action(async (run: string, options: ReplayOptions & PlanOptions) => end(await replayCommand(run, options)));
}

async function replayCommand(what: string, options: ReplayOptions & PlanOptions & InspectOptions): Promise<number> {
  const run = await storedPlan(findRun(what, options), options.system);
  if (run !== null && !isReplayedExactly(run, options)) return replayPlanCommand(run, options);
  if (options.core !== undefined || options.messages !== undefined)
    throw new UsageError(
      '--core and --messages work only for simulated runs of a defined system. The built-in node has a diagram without them.',
    );
  if (options.environment !== undefined)
    throw new UsageError(
      '--environment does not work for a scenario or a simulated run of the built-in node. Give it to "shrink".',
    );
  if (options.tries !== undefined)
    throw new UsageError(
      '--tries does not work for a scenario or a simulated run of the built-in node, which is replayed exactly, once.',
    );
  sayFirst();
  const { verdict, result, text } = await replay(what, options, terminalRunner);
  printResult(options, result, () => text);
  return exitStatus[verdict];
}

/** The built-in node repeats its simulation, or its recorded inputs. On real nodes, a shrunk plan and these options make new runs instead. */
function isReplayedExactly({ defined, plan }: RepeatableRun, options: ReplayOptions & PlanOptions): boolean {
  if (defined !== undefined) return false;
  if (traitsOf(plan.environment).isVirtual) return true;
  if ((options.tries ?? options.environment) !== undefined) return false;
  return plan.isEdited !== true || options.around !== undefined;
}

/** Adds options and the action to the `shrink` command. */
export function addShrink(command: Command, end: (status: number) => void): void {
  withHelp(command, shrinkHelp)
    .argument('<run>', runHelp)
    .option(
      '--time-limit <time>',
      `time limit, in seconds or such as 2m; the smallest failure found by then is the result (default: ${planDefaults.timeLimit}; ${shrinkDefaults.timeLimit} s for a scenario of the built-in node)`,
    )
    .option(
      '--tries <n>',
      `stay on real nodes, and measure the failure rate with this many runs (default: the simulator if it fails there, else ${planDefaults.tries})`,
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
    .action(async (run: string, options: ShrinkOptions) => end(await shrinkCommand(run, options)));
}

const systemHelp = 'the definition of the run, if it has moved';
const runHelp =
  'directory of a run, such as store/latest; built-in node: also a scenario file, or a seed with the options given to "hunt"';

/** Adds the options for the output, and then those for scenarios drawn from seeds. Later options belong to the built-in node too. */
function withSharedOptions(command: Command): Command {
  command.option('--store <dir>', storeHelp, storeDefault).option('--json', jsonHelp).optionsGroup(builtInHeading);
  for (const [, flags, help] of scenarioFlags) command.option(flags, help);
  return command;
}

const huntHelp: HelpPage = {
  usual: {
    '--system': 'your definition, or one of "ballotproof systems" (default: the built-in node)',
    '--environment':
      'sim (virtual time), process, docker or kubernetes (default: docker if it is running, else process)',
    '--baseline': 'definition of an earlier build; only new bugs fail',
    '--set': 'a setting of every run; can be repeated',
    '--workload': 'workload of every run (default: random)',
    '--nemesis': 'faults of every run, as for "run" (default: random)',
    '--time-limit': `duration of the hunt, such as 1h (default: ${systemHuntLimit})`,
    '--seeds': 'stop after this number of runs',
    '--seed': 'seed of the first run (default: random)',
    '--workers': 'most runs at once (default: by cores and load)',
    '--continue': true,
    '--store': true,
    '--json': true,
  },
  notes: [
    'Without --environment, a hunt uses real nodes and the simulator at the same time. Pass the directory of a failing run to "replay" or "shrink".',
  ],
  details: [
    'A hunt injects only faults that the system promises to survive. Real clusters run side by side while the load allows it. The simulator uses all cores, and runs some seeds twice to see that they repeat. It stores a failing run in STORE/tries.',
    'Without --system it tests the built-in node. With --environment docker or process, or with --when, that is a system like any other, and its options hold in every run. Otherwise the hunt simulates scenarios, and stores a failing one in STORE/hunts/TIME/seed-N/.',
    'A hunt is inconclusive if no run passed with a fault, a fault that you named was not tested, an unknown run had a sign of a bug, most runs ended unknown, or a seed did not repeat or exceeded its time limit.',
    unitsHelp,
  ],
  statuses: '0 no new finding, 1 a new finding, 2 inconclusive, 254 wrong usage, 255 internal error',
  moreExamples: [
    'hunt --system etcd --workload register --set reads=serializable --time-limit 15m',
    'hunt --mutant no-k2a --seed 1 --seeds 500',
  ],
  example: [exampleHunt],
};

const usualRunHelp = 'directory of a run, such as store/latest';

const replayHelp: HelpPage = {
  usual: {
    run: usualRunHelp,
    '--messages': 'add a diagram of the messages to the page, and write a capture for Wireshark',
    '--around': 'the time that the diagram shows, such as 12.4s',
    '--until': 'stop at a time such as 12.4s, at op=NUMBER, log=TEXT or NODE:LINE, and keep the files of the nodes',
    '--core':
      'write core files of these nodes, at --until or at their first crash; "answer": when the wrong response is sent',
    '--environment': 'look for the failure only in sim, process or docker',
    '--tries': 'number of runs; measures the failure rate of a run on real nodes',
    '--system': true,
    '--store': true,
    '--json': true,
  },
  notes: ['A failure from real nodes or another build is first searched for in the simulator.'],
  details: [
    'A simulated run is run once and compared with the stored run. If a failure does not repeat, the local build runs similar plans until it is back. Real nodes come last. To test a fix, use "retest".',
    'With --until or --core it stops early, and leaves the files, logs and cores of the nodes in STORE/moments. The exit status is then 0 if the run was the same up to there, else 2.',
    'The built-in node repeats exactly. Its simulated run is compared byte by byte; with --until up to that event, and without a verdict. Its run on processes or containers is repeated for each node separately, without a diagram. The exit status is 2 if it differs from the record. With --tries or --environment, and for a shrunk plan, real nodes make new runs instead.',
  ],
  statuses:
    '0 it passed again, 1 it failed, 2 unknown or the failure did not come back, 254 wrong usage, 255 internal error',
  moreExamples: ['replay store/latest --core answer', 'replay testdata/directed/10-no-k2a.json --around 1'],
  example: [exampleHunt, 'replay store/latest --messages'],
};

const shrinkHelp: HelpPage = {
  usual: {
    run: usualRunHelp,
    '--time-limit': `stop with the smallest failure so far (default: ${planDefaults.timeLimit})`,
    '--tries': true,
    '--workers': 'simulations at once (default: one for each core)',
    '--out': 'also write the result to this file, as JSON',
    '--system': true,
    '--store': true,
    '--json': true,
  },
  notes: [
    'It removes faults, time, clients, keys and nodes, and says which faults are needed. In the simulator it first finds the trigger, and also removes single operations. There, Ctrl-C keeps the smallest failure so far.',
  ],
  details: [
    'A smaller run counts only if the same check fails in it.',
    'A run of the built-in node with the workload register or append is shrunk to a scenario of the simulator. If the broken rule harms clients, the scenario shows that harm. A run on real nodes is shrunk there if you give --tries without --environment, or if no scenario fails.',
  ],
  statuses:
    '0 the run does not fail, 1 a small failure was found, 2 the failure did not come back, 254 wrong usage, 255 internal error',
  moreExamples: ['shrink testdata/directed/10-no-k2a.json --out small.json'],
  example: [exampleHunt, 'shrink store/latest --time-limit 2m'],
};
