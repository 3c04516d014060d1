import type { Command } from 'commander';
import { type OptionHelp, runOptions } from '#harness/plan';
import { namedFaults, targetWords } from '#nemesis';
import { knownSystems } from '#systems';
import { addSetUpOptions } from './chosen-system.ts';
import { type HelpPage, withHelp } from './help-page.ts';
import {
  builtInHeading,
  clusterHelp,
  collected,
  exampleSystem,
  exitStatuses,
  inLines,
  jsonHelp,
  storeDefault,
  storeHelp,
  unitsHelp,
} from './help-texts.ts';
import { systemOptions } from './named-system.ts';
import { type RunCommandOptions, runCommand } from './run.ts';

const systemOption: OptionHelp = {
  group: 'System',
  flag: '--system <name or file>',
  help: `the file of your definition, or a bundled system: ${Object.keys(knownSystems).join(', ')}`,
  default: 'paxos, the built-in node',
};

const groups = ['System', 'Cluster', 'Clients', 'Faults', 'Repetition and output', 'Built-in node'];

/** Adds options and the action to the `run` command. Their defaults are only shown, because a preset overrides them. */
export function addRun(run: Command, end: (status: number) => void): void {
  withHelp(run, runHelp).argument(
    '[preset]',
    'a workload with its usual faults, from "ballotproof list" (default: register, or the preset of --workload)',
  );
  const options = [systemOption, ...Object.values(runOptions), ...Object.values(systemOptions)];
  for (const option of options.toSorted((one, other) => groups.indexOf(one.group) - groups.indexOf(other.group))) {
    const usual = option.default ?? option.defaultText;
    const help = usual === undefined ? option.help : `${option.help} (default: ${usual})`;
    run.optionsGroup(`${option.group}:`);
    if (option.isRepeated !== true) run.option(option.flag, help);
    else run.option(option.flag, help, collected);
    if (option === systemOption) addSetUpOptions(run);
  }
  run
    .optionsGroup('Repetition and output:')
    .option(
      '--test-count <n>',
      'number of runs, with seeds SEED, SEED+1, …; the worst verdict sets the exit status',
      '1',
    )
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', `${jsonHelp}, one line for each run, with "verdict", "sentence" and "directory"`)
    .optionsGroup(builtInHeading)
    .option('--intro', 'describe the run in words that need no knowledge of Paxos, as "npm start" does')
    .action(async (preset: string | undefined, given: RunCommandOptions) =>
      end(await runCommand(preset, given, run.parent?.args ?? [])),
    );
}

const runHelp: HelpPage = {
  usual: {
    preset: 'workload from "ballotproof list" (default: register)',
    '--system': 'your definition, or one of "ballotproof systems" (default: the built-in node)',
    '--set': 'a setting of the definition; can be repeated',
    '--environment':
      'sim (virtual time), process, docker or kubernetes (default: docker if it is running, else process)',
    '--nodes': 'number of nodes (default: as in the definition)',
    '--rate': 'operations per second of all clients (default: 200)',
    '--concurrency': 'number of clients (default: two for each node)',
    '--time-limit': 'duration, such as 90s or 2m (default: 60s)',
    '--nemesis':
      'faults, with commas: partition, kill, pause, restart, power, disk, link, clock, ..., or none (default: partition,kill,pause)',
    '--seed': 'repeat the run with this seed (default: random)',
    '--store': true,
    '--json': jsonHelp,
  },
  details: [
    `Faults are separated by commas, each as KIND[:VARIANT][@TARGET]. Faults joined by + overlap.
${namedFaults.map(({ word, variants }) => `  ${word.padEnd(14)} ${inLines(variants, 17).trimStart()}`.trimEnd()).join('\n')}`,
    `Targets: ${targetWords.join(', ')}, a node such as n1, zone or zone:NAME, and for partition, link and connection one link such as n1>n2.`,
    'With roles: a role such as api for one of its nodes, api:all, api:majority, api:minority, db:leader, and links such as api>db.',
    'link:loss, link:duplicate and link:reorder take a rate in percent, such as link:loss=20 (default: a random rate).',
    'delay, crash and error hit system calls. They can be limited to some files, and can end in a kill or a power failure: delay:write=wal+kill.',
    'quorum:scenes holds the messages between the nodes of a --system, and lets them reach drawn quorums. Its windows may outlast --time-limit.',
    'quorum:long-outage leaves all nodes without a quorum for minutes, whatever --time-limit is.',
    'quorum:old-data is a control: it makes even a correct --system lose a write.',
    `${clusterHelp}\n${unitsHelp}`,
  ],
  statuses: exitStatuses,
  moreExamples: ['run register --environment sim --nemesis kill@leader,partition:ring --seed 7'],
  example: [`run --system ${exampleSystem} --time-limit 30`],
};
