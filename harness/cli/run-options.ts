import type { Command } from 'commander';
import { faultVariants, faultWords, targetWords } from '#nemesis';
import { simNodesMax } from '#simulator';
import { knownSystems, paxosDefaults, quorumRunDefaults } from '#systems';
import { runDefaults } from '../plan/run-request.ts';
import { variantFlags } from './asked-variants.ts';
import { environmentHelp, exitStatuses, inLines, jsonHelp, storeDefault, storeHelp, unitsHelp } from './help-texts.ts';
import { type RunCommandOptions, runCommand } from './run.ts';

/** Adds options and the action to the `run` command. */
export function addRun(run: Command, end: (status: number) => void): void {
  run
    .argument(
      '[scenario]',
      'scenario name; "ballotproof list" shows all (default: register, or the scenario of --workload)',
    )
    .addHelpText('after', runHelp);
  for (const [heading, options] of Object.entries(runOptions)) {
    run.optionsGroup(`${heading}:`);
    for (const [flags, help, preset] of options) {
      run.option(flags, preset === undefined ? help : `${help} (default: ${preset})`);
    }
  }
  run
    .optionsGroup('System:')
    .option(
      '--set <key=value>',
      'a setting of the system, as its definition names it; can be given several times',
      (given: string, before: readonly string[] | undefined) => [...(before ?? []), given],
    )
    .optionsGroup('Repetition and output:')
    .option('--seed <n>', 'seed; the same seed repeats the plan, and in the simulator the whole run (default: random)')
    .option(
      '--test-count <n>',
      'number of runs, with seeds SEED, SEED+1, …; the worst verdict sets the exit status',
      '1',
    )
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', `${jsonHelp}, one line for each run`)
    .action(async (scenario: string | undefined, options: RunCommandOptions) =>
      end(await runCommand(scenario, options)),
    );
}

type RunOption = readonly [flags: string, help: string, preset?: string];

/** Defaults are only displayed here. `runDefaults` sets them, because the options of a scenario override them first. */
const runOptions: Readonly<Record<string, readonly RunOption[]>> = {
  System: [
    [
      '--system <name or file>',
      `system to test: ${Object.keys(knownSystems).join(', ')}, or the file of a definition`,
      'the built-in node',
    ],
    ['--image <name>', 'image of the nodes, instead of the one in the definition'],
  ],
  Cluster: [
    ['--environment <name>', environmentHelp],
    ['--nodes <n>', `number of nodes, 1 to 31; in the simulator at most ${simNodesMax}`, paxosDefaults.nodes],
    ['--protocol <name>', 'classic, flexible, fast or fast-flexible', paxosDefaults.protocol],
    ['--reads <how>', 'how reads are served: log, index, lease, or local (unsafe)', paxosDefaults.reads],
    ...variantFlags.map(([name, flags, help]): RunOption => [flags, help, paxosDefaults[name]]),
    [
      '--link-delay <time or file>',
      'additional delay of each message between nodes, in milliseconds or such as 20ms, or a file with the delay of each link, as for "quorum check --latency"',
      runDefaults.linkDelay,
    ],
    ['--zones <zones>', 'groups of nodes that faults can hit: a=n1,n2;b=n3, or their sizes: 2,1'],
    [
      '--mutant <name>',
      'break one rule in every node; "ballotproof mutants --help" lists the protocol mutants, docs/running.md the data mutants',
    ],
  ],
  Quorums: [
    ['--phase1 <n>', 'size of a phase-1 quorum, L (default: depends on --protocol)'],
    ['--classic <n>', 'size of a phase-2 quorum in a classic round, R (default: depends on --protocol)'],
    ['--fast <n>', 'size of a phase-2 quorum in a fast round, F (default: depends on --protocol)'],
    [
      '--quorums <N/L/R/F or file>',
      'sizes such as 5/3/3/4, or a JSON file with nodes and quorums; replaces --nodes and the three sizes',
    ],
    ['--unsafe-quorums', 'allow unsafe quorums; does not change how the run is judged'],
    [
      '--on-broken-pick <how>',
      'what a coordinator does if two values may already be chosen: stop the node, or choose one of them',
      paxosDefaults.onBrokenPick,
    ],
  ],
  Clients: [
    [
      '--workload <name>',
      'one of "ballotproof list", or several with commas, such as register,bank',
      runDefaults.workload,
    ],
    ['--time-limit <time>', 'duration of the workload, in seconds or such as 2m', runDefaults.timeLimit],
    [
      '--rate <per second>',
      'total operations per second of all clients, such as 1k; 0 disables them; max: each client issues the next one as soon as the last one has ended',
      `${runDefaults.rate}; ${quorumRunDefaults.rate} if all faults are quorum faults`,
    ],
    ['--concurrency <n>', 'number of clients; 2n means twice the number of nodes', runDefaults.concurrency],
    [
      '--pipeline <n>',
      'number of operations that a client sends without waiting for earlier answers',
      runDefaults.pipeline,
    ],
    [
      '--op-timeout <time>',
      'timeout of an operation, in seconds or such as 500ms; its outcome then counts as unknown',
      runDefaults.opTimeout,
    ],
    [
      '--consistency <model>',
      'model that append transactions must satisfy, as in "ballotproof check" (default: what the system promises)',
    ],
    ['--values <kind>', 'values written to registers: unique per key, or repeated', runDefaults.values],
    [
      '--keys <kind>',
      'distribution of operations over registers: even, or skewed (half go to one, a quarter to the next, ...)',
      runDefaults.keys,
    ],
    ['--value-size <size>', 'size of the values written to registers, in bytes or such as 1KB (default: a few digits)'],
    ['--resend <percent>', 'share of operations sent more than once with the same id', runDefaults.resend],
  ],
  Faults: [
    ['--nemesis <faults>', 'faults to inject (see below), or "none"', runDefaults.nemesis],
    [
      '--nemesis-interval <time>',
      'length of a fault window, in seconds or such as 1m: the fault is active in the first half and healed in the second',
      `${runDefaults.nemesisInterval}; ${quorumRunDefaults.nemesisInterval} if all faults are quorum faults`,
    ],
    [
      '--clock <mode>',
      'what clock faults change: the wall clock, or the rate of all clocks (default: derived from --nemesis, else wall)',
    ],
  ],
};

const runHelp = `
Faults are separated by commas, each as KIND[:VARIANT][@TARGET]. Faults joined by + overlap:
${faultWords.map((kind) => `  ${kind.padEnd(10)} ${inLines(faultVariants[kind], 13).trimStart()}`.trimEnd()).join('\n')}
Targets: ${targetWords.join(', ')}, a node such as n1, zone or zone:NAME, and for link faults one link such as n1>n2.

${unitsHelp}
${exitStatuses}
Example: ballotproof run register --environment sim --nemesis kill@leader,partition:ring --seed 7`;
