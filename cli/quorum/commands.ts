import type { Command } from 'commander';
import { type HelpPage, withHelp } from '../help-page.ts';
import {
  builtInHeading,
  collected,
  environmentHelp,
  jsonHelp,
  sizesNote,
  storeDefault,
  storeHelp,
} from '../help-texts.ts';
import { askedFile } from './asked-system.ts';
import type { BreakOptions } from './break.ts';
import type { CertifyCommandOptions } from './certify.ts';
import type { ChangeOptions } from './change.ts';
import type { CheckOptions } from './check.ts';
import type { CompareOptions } from './compare.ts';
import type { ListOptions } from './list.ts';
import type { MeasureOptions } from './measure.ts';

const systemOptions = [
  ['--nodes <n>', 'number of nodes, N'],
  ['--phase1 <n>', 'size of a phase-1 quorum, L'],
  ['--classic <n>', 'size of a phase-2 quorum in a classic round, R'],
  ['--fast <n>', 'size of a phase-2 quorum in a fast round, F (default: no fast rounds)'],
  [
    '--eF <n>',
    "number of crashes that fast rounds survive; with --nodes and --eC an alternative to the sizes, as in Lamport's Fast Paxos",
  ],
  ['--eC <n>', 'number of crashes that classic rounds and leader changes survive'],
  ['--quorums <N/L/R/F or file>', 'same as the argument [file]'],
] as const;

const zoneOptions = [
  ['--zones <zones>', 'groups of nodes that may fail together: their sizes, such as 3,2,2, or "a=n1,n2;b=n3"'],
  [
    '--today <quorums>',
    'the quorums that you have now, or none for a new cluster (default: in "check" and "certify", the "quorums" of --system; else majorities, only to compare with)',
  ],
] as const;

const priceOptions = [
  ['--failure <p>', 'probability that a node is down, 0 to 1 (default: 0.01)'],
  ['--zone-failure <p>', 'probability that a whole zone is down, 0 to 1 (default: 0)'],
  ...zoneOptions,
  [
    '--latency <file>',
    'JSON file with one-way delays in ms: {"nodes" or "zones": [names], "ms": [one row for each]}, optionally "leader", "clients"; "certify" measures the latency of writes with them',
  ],
] as const;

const roundsOption = [
  '--rounds <how>',
  'owned, as in Paxos, or elected, as in Raft (default: warn if it matters)',
] as const;
const modelOption = [
  '--system <name or file>',
  'judge the quorums for this system; its definition has to state quorums',
] as const;

const detailsHelp = 'print all tables, even if they do not fit one screen';

const fileHelp =
  'sizes as N/L/R/F, such as 10/8/3/7 or N=10 L=8 R=3 F=7, a number of members, a JSON file or a zoo.cfg';

/** Adds the subcommands to `quorum`. Each loads its module when it runs. */
export function addQuorum(quorum: Command, end: (status: number) => void): void {
  withHelp(quorum, { notes: [sizesNote], example: ['quorum check 10/8/3/7'] });
  addCheck(quorum, end);
  addList(quorum, end);
  addCompare(quorum, end);
  addCertify(quorum, end);
  addMeasure(quorum, end);
  quorum.helpCommand('help [command]', 'show the help of a command').commandsGroup(builtInHeading);
  addBreak(quorum, end);
  addChange(quorum, end);
}

function addCheck(quorum: Command, end: (status: number) => void): void {
  withPrices(withSystem(withHelp(quorum.command('check'), checkHelp).argument('[file]', fileHelp)))
    .description('check whether quorums are safe, and show how many crashes they survive and what they cost')
    .option(...roundsOption)
    .option(...modelOption)
    .option(
      '--steps <n>',
      'maximum number of search steps per requirement; beyond it the verdict is "undecided" (default: 1M, up to about 5 seconds)',
    )
    .option('--svg <file>', 'draw the quorums with the smallest intersection to this file')
    .option('--details', detailsHelp)
    .option('--json', jsonHelp)
    .action(async (file: string | undefined, options: CheckOptions) =>
      end(await (await import('./check.ts')).checkCommand(askedFile(file, options), options)),
    );
}

function addList(quorum: Command, end: (status: number) => void): void {
  withPrices(withHelp(quorum.command('list'), listHelp).argument('<n>', 'number of nodes'))
    .description('list the best safe quorum sizes for a number of nodes')
    .option(...roundsOption)
    .option(...modelOption)
    .option('--classic-only', 'list only sizes without fast rounds')
    .option(
      '--prefer <what>',
      'sort by crashes (survived by the weakest path), fast-latency (of the fast path) or leader-change (crashes that a leader change ' +
        'survives); sizes in which a single crash stops a path always come last (default: crashes)',
    )
    .option('--all', 'list all safe sizes')
    .option('--json', jsonHelp)
    .action(async (nodes: string, options: ListOptions) =>
      end(await (await import('./list.ts')).listCommand(nodes, options)),
    );
}

function addCompare(quorum: Command, end: (status: number) => void): void {
  withPrices(
    withHelp(quorum.command('compare'), compareHelp)
      .argument('<a>', fileHelp)
      .argument('<b>', 'the second system, in the same form'),
  )
    .description('compare two quorum systems')
    .option(...roundsOption)
    .option(...modelOption)
    .option('--details', detailsHelp)
    .option('--json', jsonHelp)
    .action(async (a: string, b: string, options: CompareOptions) =>
      end(await (await import('./compare.ts')).compareCommand(a, b, options)),
    );
}

function addBreak(quorum: Command, end: (status: number) => void): void {
  withSystem(withHelp(quorum.command('break'), breakHelp).argument('[file]', fileHelp))
    .description('show how unsafe quorums choose two values, and reproduce it on built-in nodes')
    .option(
      '--on-broken-pick <how>',
      'what a coordinator does if two values may already be chosen: stop the node, or choose one of them (default: show both cases)',
    )
    .option('--run', 'run the schedule on nodes, then repeat it with safe quorums, which must pass')
    .option('--environment <name>', environmentHelp)
    .option('--seed <n>', 'seed of the run (default: random)')
    .option('--schedule <file>', 'read the message schedule from this file')
    .option('--scenario <file>', 'write the message schedule to this file')
    .option('--svg <file>', 'draw the message schedule to this file')
    .option('--up-to <n>', 'break all unsafe quorum sizes with up to n nodes; needs --run --environment sim')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (file: string | undefined, options: BreakOptions) =>
      end(await (await import('./break.ts')).breakCommand(askedFile(file, options), options)),
    );
}

function addMeasure(quorum: Command, end: (status: number) => void): void {
  withSystem(withHelp(quorum.command('measure'), measureHelp).argument('[file]', fileHelp))
    .description('kill nodes, and check that the cluster survives as many crashes as predicted')
    .option('--system <name or file>', 'your definition; its quorums are the default (default: the built-in node)')
    .option('--set <key=value>', 'a setting of that system; can be repeated', collected)
    .option('--image <name>', 'image of its nodes, instead of the one in the definition')
    .option('--environment <name>', environmentHelp)
    .option(...zoneOptions[0])
    .option(...zoneOptions[1])
    .option('--seed <n>', 'seed of the measurement (default: random)')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (file: string | undefined, options: MeasureOptions) =>
      end(await (await import('./measure.ts')).measureCommand(askedFile(file, options), options)),
    );
}

function addChange(quorum: Command, end: (status: number) => void): void {
  withHelp(quorum.command('change'), changeHelp)
    .argument('<new>', fileHelp)
    .description('change the quorums of a running cluster of built-in nodes, and wait until the change is complete')
    .option('--node <host:port>', 'administration port of any node of the cluster (default: the newest active run)')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (asked: string, options: ChangeOptions) =>
      end(await (await import('./change.ts')).changeCommand(asked, options)),
    );
}

function addCertify(quorum: Command, end: (status: number) => void): void {
  withPrices(withHelp(quorum.command('certify'), certifyHelp).argument('<new>', fileHelp))
    .description('test a change of the quorums, and write a page for its reviewers')
    .option(
      '--time-limit <time>',
      'total time limit, such as 20m or 1h30m (default: until the evidence is complete, at most 20m)',
    )
    .option(
      '--environment <name>',
      `${environmentHelp}; sim comes first if only weights or members can be set, unless you have an image of your own`,
    )
    .option('--system <name or file>', 'your system (default: the built-in node, or zookeeper for a zoo.cfg)')
    .option('--set <key=value>', 'a setting of that system; can be repeated', collected)
    .option('--image <name>', 'image of its nodes, instead of the one in the definition')
    .option(
      '--require-contested-pick',
      'end with status 2 if its definition has no "claims", which show contested picks',
    )
    .option('--no-explain', 'do not reduce a message schedule that has failed')
    .option('--seed <number>', 'seed of its first run; the later runs count up from it (default: random)')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--json', jsonHelp)
    .action(async (asked: string, options: CertifyCommandOptions) =>
      end(await (await import('./certify.ts')).certifyCommand(asked, options)),
    );
}

function withSystem(command: Command): Command {
  command.optionsGroup('Quorums, if not given as [file]:');
  for (const [flags, help] of systemOptions) command.option(flags, help);
  return command.optionsGroup('Options:');
}

function withPrices(command: Command): Command {
  command.optionsGroup('Failures and delays:');
  for (const [flags, help] of priceOptions) command.option(flags, help);
  return command.optionsGroup('Options:');
}

const rareSizes = ['--eF', '--eC', '--quorums'];
const allSizes = [...rareSizes, '--nodes', '--phase1', '--classic', '--fast'];

const checkHelp: HelpPage = {
  rare: [...rareSizes, '--steps', '--zone-failure', '--today', '--system'],
  statuses:
    '0 safe, 1 unsafe, 2 undecided (with --today or --system: the change, and 1 for a lost zone), 254 wrong usage',
  moreExamples: [
    'quorum check N=5 L=3 R=3 F=4',
    'quorum check 5/4/3 --today 5/3/3',
    'quorum check --nodes 10 --eF 2 --eC 4',
    'quorum check examples/three-zones.json --zone-failure 0.001 --svg zones.svg',
  ],
  example: ['quorum check --nodes 10 --phase1 8 --classic 3 --fast 7'],
};

const listHelp: HelpPage = {
  moreExamples: ['quorum list 10 --prefer fast-latency', 'quorum list 5 --zones 3,2 --system etcd'],
  example: ['quorum list 10'],
};

const compareHelp: HelpPage = {
  notes: [sizesNote],
  statuses: '0 both are safe, 1 one is unsafe, 2 one is undecided, 254 wrong usage',
  moreExamples: ['quorum compare 6/4/3/5 examples/grid-2x3.json --failure 0.001'],
  example: ['quorum compare 10/8/3/7 10/7/4/7'],
};

const breakHelp: HelpPage = {
  testsBuiltIn: true,
  rare: [...allSizes, '--on-broken-pick', '--schedule', '--up-to'],
  notes: [sizesNote],
  statuses:
    '0 the quorums are safe, 1 they are unsafe (with --run: the violation happened and was detected), 2 the violation could not be reproduced, 254 wrong usage',
  example: ['quorum break 5/4/4/3 --run --environment process'],
};

const changeHelp: HelpPage = {
  testsBuiltIn: true,
  statuses:
    '0 the quorums were changed, 1 the change was refused, for example as unsafe, 2 the outcome is unknown, 254 wrong usage',
  moreExamples: ['quorum change examples/grid-2x3.json --node 127.0.0.1:7003'],
  condition: 'while "run --environment process" is running',
  example: ['quorum change 5/4/2/4'],
};

const certifyHelp: HelpPage = {
  rare: ['--failure', '--zone-failure', '--image', '--require-contested-pick', '--no-explain', '--seed'],
  notes: [sizesNote],
  statuses: '0 no objection, 1 do not change, 2 not enough evidence, 254 wrong usage',
  moreExamples: [
    'quorum certify 7/4/4/6 --today 7/4/4 --zones 3,2,2 --time-limit 10m',
    'quorum certify 5/3/3/4 --today 5/3/3 --system examples/systems/fast-paxos.yaml',
  ],
  example: ['quorum certify 5/4/2 --today 5/4/3 --system examples/systems/flexible-paxos.yaml'],
};

const measureHelp: HelpPage = {
  rare: [...allSizes, '--image', '--today'],
  notes: [sizesNote],
  details: [
    'For each path, it kills as many nodes as the path survives, and then one more.',
    'It also tries writes after each number of crashes, with and without the leader.',
  ],
  statuses: '0 as predicted, 1 not as predicted, 2 a path could not be measured, 254 wrong usage or unsafe quorums',
  moreExamples: ['quorum measure --nodes 5 --phase1 3 --classic 3 --fast 4 --environment process'],
  example: ['quorum measure 5/4/2 --system examples/systems/flexible-paxos.yaml'],
};
