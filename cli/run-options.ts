import type { Command } from 'commander';
import { type OptionHelp, runOptions } from '#harness/plan';
import { namedFaults, targetWords } from '#nemesis';
import { knownSystems, systemOptions } from '#systems';
import { addSetUpOptions } from './chosen-system.ts';
import {
  clusterHelp,
  collected,
  exitStatuses,
  inLines,
  jsonHelp,
  storeDefault,
  storeHelp,
  unitsHelp,
} from './help-texts.ts';
import { type RunCommandOptions, runCommand } from './run.ts';

const systemOption: OptionHelp = {
  group: 'System',
  flag: '--system <name or file>',
  help: `system to test: the file of your definition, or ${Object.keys(knownSystems).join(', ')}`,
  default: 'paxos, the built-in node',
};

const groups = ['System', 'Cluster', 'Clients', 'Faults', 'Repetition and output', 'Built-in node'];

/** Adds options and the action to the `run` command. Their defaults are only shown, because a preset overrides them. */
export function addRun(run: Command, end: (status: number) => void): void {
  run
    .argument('[preset]', 'preset name; "ballotproof list" shows all (default: register, or the preset of --workload)')
    .addHelpText('after', runHelp);
  const options = [systemOption, ...Object.values(runOptions), ...Object.values(systemOptions)];
  for (const option of options.toSorted((one, other) => groups.indexOf(one.group) - groups.indexOf(other.group))) {
    const help = option.default === undefined ? option.help : `${option.help} (default: ${option.default})`;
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
    .option('--json', `${jsonHelp}, one line for each run`)
    .action(async (preset: string | undefined, given: RunCommandOptions) => end(await runCommand(preset, given)));
}

const runHelp = `
Faults are separated by commas, each as KIND[:VARIANT][@TARGET]. Faults joined by + overlap:
${namedFaults.map(({ word, variants }) => `  ${word.padEnd(10)} ${inLines(variants, 13).trimStart()}`.trimEnd()).join('\n')}
Targets: ${targetWords.join(', ')}, a node such as n1, zone or zone:NAME, and for link faults one link such as n1>n2.
delay, crash and error hit system calls, also only of some files, and can end in a kill or power failure: delay:write=wal+kill.

${clusterHelp}
${unitsHelp}
${exitStatuses}
Example: ballotproof run register --system examples/systems/my-kv-process.yaml --environment sim
Example: ballotproof run register --environment sim --nemesis kill@leader,partition:ring --seed 7`;
