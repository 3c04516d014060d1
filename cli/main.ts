import { readFileSync } from 'node:fs';
import { Command, CommanderError, Help, type ParseOptionsResult } from 'commander';
import { errorLine, lacksRoom, NoRoute, packageRoot, storeFull, UsageError } from '#foundation';
import { exitStatus } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import { sendResult } from '#harness/subcommand';
import { addWhenNamed } from './add-when-named.ts';
import {
  builtInHeading,
  clusterHeading,
  clusterOptionHelps,
  exitStatuses,
  jsonHelp,
  storeDefault,
  storeHelp,
} from './help-texts.ts';
import { say } from './print.ts';
import { errorStatus } from './print-error.ts';
import { withJoinedSettings } from './quorum/joined-settings.ts';
import { withShippedFiles } from './shipped-files.ts';
import { withVisibleText } from './visible-output.ts';

/** Runs a command line (without the program's name) and returns its exit status; never rejects. */
export async function main(argv: readonly string[]): Promise<number> {
  using _ = withVisibleText(process.stdout);
  let status: number = exitStatus.usage;
  const program = commandLine((ended) => {
    status = ended;
  });
  let store = storeDefault;
  let command = program;
  program.hook('preAction', (_program, named) => {
    store = named.opts<{ store?: string }>().store ?? store;
    command = named;
    refuseUnusedCluster(program, named);
  });
  using _full = endOnFullStore(() => store);
  try {
    await program.parseAsync(withHelpLast(argv), { from: 'user' }).catch(async (error: unknown) => {
      if (!(error instanceof NoRoute)) throw error;
      const { engineOrThrow, OutsideOfCluster } = await import('#harness/environments');
      if (error instanceof OutsideOfCluster) {
        const { inCluster } = await import('./in-cluster.ts');
        status = await inCluster(argv, { place: program.opts(), system: error.system, store, command });
        return;
      }
      say(`${error.fact}, so the command starts again in a container`);
      status = await (await import('./in-controller.ts')).inController(await engineOrThrow(), argv);
    });
    return status;
  } catch (thrown) {
    const error = (lacksRoom(thrown) ? storeFull(store, thrown) : null) ?? thrown;
    const isUsage = error instanceof CommanderError;
    if (isUsage && error.exitCode === 0) return 0; // help and version
    const sentence = isUsage ? usageLine(error) : withShippedFiles(errorLine(error));
    say(sentence);
    await sendResult({ kind: 'error', sentence });
    return isUsage ? exitStatus.usage : errorStatus(error);
  }
}

/** A write may also fail in a timer, where nobody catches its error. */
function endOnFullStore(storeOf: () => string): Disposable {
  const end = (error: unknown): void => {
    const full = lacksRoom(error) ? storeFull(storeOf(), error) : null;
    if (full === null) return;
    say(full.message);
    process.exit(exitStatus.usage);
  };
  process.prependListener('uncaughtException', end).prependListener('unhandledRejection', end);
  return { [Symbol.dispose]: () => void process.off('uncaughtException', end).off('unhandledRejection', end) };
}

/** @throws UsageError if a command would ignore the options of Kubernetes, and load this machine */
function refuseUnusedCluster(program: Command, named: Command): void {
  const { environment = '', on } = named.opts<{ environment?: string; on?: string }>();
  const given = program.options.find((option) => program.getOptionValueSource(option.attributeName()) === 'cli');
  if (given === undefined || on !== undefined || traitsOf(environment).isRemote === true) return;
  // These may find the environment in a stored run.
  if (['doctor', 'replay', 'shrink'].includes(named.name())) return;
  throw new UsageError(`${given.long} needs --environment kubernetes, or --on kubernetes for a hunt or a night.`);
}

/** Turns `help run` into `run --help`, because a command gets its options only when the command line names it. */
function withHelpLast(argv: readonly string[]): string[] {
  const [first, ...rest] = argv;
  return first === 'help' && rest.length > 0 ? [...rest, '--help'] : [...argv];
}

/** Commander puts its suggestion on a second line; Ballotproof prints errors on one line. */
export function usageLine({ message, code }: CommanderError): string {
  if (code === 'commander.help') return 'no command given; run "ballotproof --help".';
  return message.replace(/^error: /, '').replaceAll(/\s*\n\s*/g, ' ');
}

/** Builds the parser with all commands. A command calls `end` with its exit status. */
export function commandLine(end: (status: number) => void): Command {
  const program = new Program('ballotproof')
    .description('Fault-injection tests for distributed systems: real nodes, real faults, a verdict with evidence.')
    .version(packageVersion(), '--version', 'print the version')
    .addHelpText('after', `\n${exitStatuses}`)
    .addHelpText('after', 'Example: ballotproof systems new my-kv')
    .configureHelp({
      groupItems: (...items) => withBuiltInLast(new Help().groupItems(...items)),
      optionDescription: ({ description, defaultValue }) =>
        typeof defaultValue === 'string' ? `${description} (default: ${defaultValue})` : description,
    })
    .configureOutput({
      writeOut: (text) => process.stdout.write(withShippedFiles(text)),
      writeErr: () => undefined, // errors are printed once, by `main`
    })
    .exitOverride();
  program.optionsGroup(clusterHeading);
  for (const [flag, help] of clusterOptionHelps) program.option(flag, help);
  addWhenNamed(program, end);
  program.commandsGroup('Test your system:');
  program.command('systems').description('write and try the definition of your system, or list the bundled ones');
  program.command('run').description('start a cluster, inject faults while clients work, and check the result');
  program.command('hunt').description('try random workloads and faults until a run fails');
  program.command('replay').description('repeat a run, and say whether it fails again');
  program.command('shrink').description('reduce a failing run to a small one that still fails');
  program.command('retest').description('say whether a change of your program has fixed a simulated failure');
  program.command('nightly').description('run a suite of tests for a limited time, and report what is new');
  program.command('maelstrom').description('test a node that was written for Maelstrom, with its flags');
  program.commandsGroup('Results and examples:');
  program.command('check').description('check a stored run or a history file');
  program
    .command('compare <run> <other>')
    .description('show two stored runs or nights side by side')
    .option('--json', jsonHelp)
    .addHelpText('after', '\nExample: ballotproof compare store/register/20261122T014915-1 store/latest')
    .action(async (one: string, other: string, options: Readonly<{ json?: boolean }>) =>
      end(await (await import('./compare.ts')).compareCommand(one, other, options)),
    );
  program
    .command('list')
    .description('list the presets of "run"')
    .addHelpText('after', '\nExample: ballotproof list')
    .action(async () => end((await import('./list.ts')).listCommand()));
  program.command('findings').description('reproduce published findings on databases, each with a control');
  program.commandsGroup('Choose quorums:');
  program.command('quorum').description('check, list, compare, break, measure and change quorum settings');
  program.commandsGroup('This machine:');
  program
    .command('doctor')
    .description('show which environments work on this machine and how to enable the others')
    .addHelpText(
      'after',
      '\nWith --namespace it checks that namespace of Kubernetes instead.\nExample: ballotproof doctor',
    )
    .action(async () => end(await (await import('./doctor.ts')).doctorCommand(program.opts())));
  program
    .command('clean')
    .description('clean up after killed runs: remove their processes, containers and networks')
    .option('--store <dir>', storeHelp, storeDefault)
    .addHelpText('after', '\nExample: ballotproof clean')
    .action(async (options: Readonly<{ store: string }>) =>
      end(await (await import('./clean.ts')).cleanCommand(options)),
    );
  program.helpCommand('help [command]', 'show the help of a command');
  program.commandsGroup(builtInHeading);
  program.command('explore').description('try every order of events in a small cluster');
  program.command('mutants').description('verify that broken protocols are caught and the correct one passes');
  return program;
}

/** Commander would put the group of `--help` last. */
function withBuiltInLast<Items>(groups: ReadonlyMap<string, Items>): Map<string, Items> {
  return new Map(
    [...groups].toSorted(([one], [other]) => Number(one === builtInHeading) - Number(other === builtInHeading)),
  );
}

class Program extends Command {
  override parseOptions(args: string[]): ParseOptionsResult {
    return super.parseOptions(withJoinedSettings(args));
  }
}

function packageVersion(): string {
  const { version } = JSON.parse(readFileSync(new URL('package.json', packageRoot), 'utf8')) as { version: string };
  return version;
}
