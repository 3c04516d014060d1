import { availableParallelism } from 'node:os';
import type { Command } from 'commander';
import { bugs, type Mutant, mutants } from '#cluster-node';
import { oneOf, SystemClock, suggestion, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { environmentNames } from '#harness/plan';
import { removeAllLeftOvers } from '#harness/runner';
import { mutantReport, mutantText, tryMutants } from '#simulator';
import { mutantsOnCluster, playedReport, playedText } from '#systems';
import { inLines, jsonHelp, storeDefault, storeHelp } from './help-texts.ts';
import { Interrupts } from './interrupts.ts';

/** The options of `mutants` as parsed by commander. */
export type MutantsOptions = Readonly<{
  only?: string;
  directed?: boolean;
  swarm?: boolean;
  seeds: string;
  clientSeeds: string;
  controlSeeds: string;
  workers?: string;
  environment?: string;
  tries: string;
  store: string;
  json?: boolean;
}>;

/** Adds options and the action to the `mutants` command. */
export function addMutants(command: Command, end: (status: number) => void): void {
  command
    .option('--only <list>', 'bug numbers or mutant names, separated by commas (default: all)')
    .optionsGroup('In the simulator:')
    .option('--directed', 'run only the scenario written for each mutant')
    .option('--swarm', 'run only random scenarios')
    .option('--seeds <n>', 'maximum number of random scenarios per mutant, such as 10k, checked by all oracles', '5000')
    .option(
      '--client-seeds <n>',
      'maximum number of random scenarios per mutant, checked by client histories alone',
      '300',
    )
    .option(
      '--control-seeds <n>',
      'number of random scenarios for the correct protocol, with the settings of each mutant',
      '50',
    )
    .option('--workers <n>', 'number of threads (default: one per core)')
    .optionsGroup('On real nodes:')
    .option('--environment <name>', 'play the directed scenarios on real nodes instead: process or docker')
    .option('--tries <n>', 'maximum number of attempts per scenario', '3')
    .option('--store <dir>', storeHelp, storeDefault)
    .optionsGroup('Options:')
    .option('--json', jsonHelp)
    .addHelpText('after', help)
    .action(async (options: MutantsOptions) => end(await mutantsCommand(options)));
}

const help = `
Mutants, in the order of their bugs in docs/paxos/protocol-bugs.md:
${inLines([...mutants.keys()])}

Some scenarios cannot be played on real nodes; the report names them.

Exit status: 0 every mutant was caught and the correct protocol passed, 1 otherwise, 2 nothing was tried, or not everything,
254 wrong usage, 255 Ballotproof itself failed.
Example: ballotproof mutants --only 8,16 --directed`;

/**
 * Returns 0 if every mutant was caught by every method tried and the correct protocol passed, 2 if it was stopped early, and 1
 * otherwise.
 */
export async function mutantsCommand(options: MutantsOptions): Promise<number> {
  const list = wantedMutants(options.only);
  if (options.environment !== undefined) return onCluster(list, options.environment, options);
  const isEither = options.directed === true || options.swarm === true;
  const swarm = {
    seeds: seedsOf('--seeds', options.seeds),
    clientSeeds: seedsOf('--client-seeds', options.clientSeeds),
    controlSeeds: seedsOf('--control-seeds', options.controlSeeds),
  };
  const workers =
    options.workers === undefined ? availableParallelism() : wholeNumber('--workers', options.workers, 1, workersMax);
  const clock = new SystemClock();
  using interrupts = new Interrupts(say, { clock, stopping: 'stopping: the report covers what was tried' });
  let done = 0;
  const tried = await tryMutants(list, {
    directed: options.directed === true || !isEither,
    swarm: options.swarm === true || !isEither ? swarm : null,
    workers,
    signal: interrupts.stop,
    observe: ({ mutant: { number, name } }) => {
      done += 1;
      say(`${done} of ${list.length}: bug ${number}, ${name}`);
    },
  });
  const report = mutantReport(tried, { wanted: list.length, durationMs: Math.round(clock.nowNs() / 1e6) });
  process.stdout.write(options.json === true ? `${JSON.stringify(report)}\n` : mutantText(report));
  return exitStatus[report.verdict];
}

/** Tests the mutants on real nodes. */
async function onCluster(list: readonly Mutant[], name: string, options: MutantsOptions): Promise<number> {
  const environment = oneOf('--environment', name, environmentNames);
  if (options.swarm === true) throw new UsageError('--swarm works only in the simulator; leave out --environment.');
  const tries = wholeNumber('--tries', options.tries, 1, 1_000);
  const clock = new SystemClock();
  await removeAllLeftOvers({ store: options.store, environment, say });
  using interrupts = new Interrupts(say, { clock, stopping: 'stopping' });
  const played = await mutantsOnCluster(list, {
    environment,
    tries,
    store: options.store,
    interrupts,
    observe: ({ mutant }) => say(`bug ${mutant.number}, ${mutant.name}: done`),
  });
  const report = playedReport(played, { environment, durationMs: Math.round(clock.nowNs() / 1e6) });
  process.stdout.write(options.json === true ? `${JSON.stringify(report)}\n` : playedText(report));
  return interrupts.stop.aborted ? exitStatus.unknown : exitStatus[report.verdict];
}

/** The mutants named by `--only`, or all of them if it is omitted. @throws UsageError with the nearest name */
export function wantedMutants(only: string | undefined): readonly Mutant[] {
  const all = [...mutants.values()];
  if (only === undefined) return all;
  const words = only.split(',').map((word) => word.trim());
  for (const word of words) {
    if (all.some((mutant) => isMeant(mutant, word))) continue;
    const isNumber = /^\d+$/.test(word);
    throw new UsageError(
      isNumber
        ? isBug(Number(word))
          ? `--only ${word}: bug ${word} has no mutant; docs/paxos/protocol-bugs.md explains why.`
          : `--only ${word}: there is no bug ${word}; docs/paxos/protocol-bugs.md lists ${bugs.length}.`
        : `--only "${word}" is unknown; ${suggestion(word, [...mutants.keys()])}`,
    );
  }
  return all.filter((mutant) => words.some((word) => isMeant(mutant, word)));
}

function isBug(wantedNumber: number): boolean {
  return bugs.some(({ number }) => number === wantedNumber);
}

function isMeant({ name, number }: Mutant, word: string): boolean {
  return name === word || String(number) === word;
}

function seedsOf(option: string, text: string): number {
  return wholeNumber(option, text, 1, 1_000_000);
}

const workersMax = 256;

function say(line: string): void {
  process.stderr.write(`${line}\n`);
}
