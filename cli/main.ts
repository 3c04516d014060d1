import { Command, CommanderError, type ParseOptionsResult } from 'commander';
import {
  durationMs,
  errorLine,
  exitStatus,
  fullStores,
  lacksRoom,
  NoRoute,
  orElse,
  packageVersion,
  storeFull,
  storeRefused,
  UsageError,
} from '#foundation';
import { traitsOf } from '#harness/plan';
import { endingMarks, sendsResults } from '#harness/run';
import { addWhenNamed } from './add-when-named.ts';
import { announceBuiltIn, withdrawNotice } from './built-in-notice.ts';
import { CommandGuard } from './guard/command-guard.ts';
import { withHelp } from './help-page.ts';
import {
  builtInHeading,
  clusterHeading,
  clusterOptionHelps,
  exampleSystem,
  exitStatuses,
  jsonHelp,
  storeDefault,
  storeHelp,
} from './help-texts.ts';
import { say } from './print.ts';
import { errorStatus } from './print-error.ts';
import { showProgress } from './progress/show-progress.ts';
import { withJoinedSettings } from './quorum/joined-settings.ts';
import { withShippedFiles } from './shipped-files.ts';
import { sendError } from './tell-parent.ts';
import { withVisibleText } from './visible-output.ts';
import { clusterAccess } from './workers-cluster.ts';

/**
 * Runs a command line (without the program's name) and returns its exit status; never rejects. `hasNext`: this process will run another
 * command, which can use the warm supervisors of this one.
 */
export async function main(
  argv: readonly string[],
  { hasNext = false }: Readonly<{ hasNext?: boolean }> = {},
): Promise<number> {
  if (orElse(() => process.cwd(), null) === null) {
    say('the working folder was deleted; change to another one.');
    return exitStatus.usage;
  }
  using _ = withVisibleText(process.stdout);
  let status: number = exitStatus.usage;
  const program = commandLine((ended) => {
    status = ended;
  });
  let store = storeDefault;
  let command = program;
  const progress = new AsyncDisposableStack();
  using guards = new DisposableStack();
  program.hook('preAction', async (_program, named) => {
    store = named.opts<{ store?: string }>().store ?? store;
    command = named;
    refuseUnusedCluster(program, named);
    if (program.getOptionValue('privileged') === true)
      process.env[(await import('./cluster-parts.ts')).consentVariable] = 'yes';
    const name = commandName(named);
    const guard = guardOf(name, named.opts());
    if (guard !== null) guards.use(guard);
    if (slowCommands.test(name)) {
      progress.use(showProgress(name));
      if (!hasNext) progress.defer(async () => (await import('./cluster-parts.ts')).endIdleSupervisors());
    }
    await announceBuiltIn(named);
  });
  if (sendsResults()) fullStores.subscribe(() => process.stderr.write(endingMarks.fullStore));
  using _store = endOnStoreError(() => store);
  try {
    const parsed = (async (): Promise<void> => {
      await using _progress = progress;
      await program.parseAsync(withHelpLast(argv), { from: 'user' }).finally(withdrawNotice);
    })();
    await parsed.catch(async (error: unknown) => {
      if (!(error instanceof NoRoute)) throw error;
      const { OutsideOfCluster } = await import('./cluster-parts.ts');
      if (error instanceof OutsideOfCluster) {
        const { inCluster } = await import('./in-cluster.ts');
        status = await inCluster(argv, { place: clusterAccess(program), system: error.system, store, command });
        return;
      }
      // The command in the container has its own guard. A question or a download must not count against the time limit.
      guards.dispose();
      status = await (await import('./in-controller.ts')).moveIntoContainer(error, argv);
    });
    const lost = CommandGuard.current?.lostFolder() ?? null;
    // A violation stays one, although its files are gone.
    if (lost !== null && status !== exitStatus.invalid) throw lost;
    if (lost !== null) say(lost.message);
    return status;
  } catch (thrown) {
    const error = storeError(store, thrown) ?? thrown;
    const isUsage = error instanceof CommanderError;
    if (isUsage && error.exitCode === 0) return 0; // help and version
    const sentence = isUsage ? usageLine(error) : withShippedFiles(errorLine(error));
    say(sentence);
    await sendError(error, sentence);
    return isUsage ? exitStatus.usage : errorStatus(error);
  }
}

const slowCommands =
  /^(run|hunt|replay|shrink|retest|bisect|export|nightly|findings|maelstrom \w+|systems (check|up)|quorum (certify|measure|break))$/;

const limitedCommands = /^(hunt|maelstrom hunt|shrink|nightly|explore|quorum certify)$/;

/** Null: the command handles no signal, so the first one ends it. */
function guardOf(
  name: string,
  { store, timeLimit }: Readonly<{ store?: string; timeLimit?: string }>,
): CommandGuard | null {
  const isSlow = slowCommands.test(name);
  if (!isSlow && !['check', 'explore', 'mutants', 'doctor'].includes(name)) return null;
  return new CommandGuard({
    // The command itself refuses a wrong limit.
    timeLimitMs: orElse(() => durationMs('--time-limit', timeLimit ?? '', { bare: 'seconds' }), null),
    hasRealLimit: limitedCommands.test(name),
    ...(sendsResults() && { mark: endingMarks.hang }),
    store: isSlow ? (store ?? '.') : null,
    delayMs: name === 'check' ? 3_000 : 0,
  });
}

/** Such as `systems check`. */
function commandName(command: Command): string {
  const { parent } = command;
  return parent === null || parent.parent === null ? command.name() : `${commandName(parent)} ${command.name()}`;
}

/** The cause of `error`, if the store has disappeared, is full or cannot be written. */
function storeError(store: string, error: unknown): UsageError | null {
  return (
    CommandGuard.current?.lostFolder() ?? (lacksRoom(error) ? storeFull(store, error) : storeRefused(store, error))
  );
}

/** A write may also fail in a timer, where nobody catches its error. */
function endOnStoreError(storeOf: () => string): Disposable {
  const end = (error: unknown): void => {
    const cause = storeError(storeOf(), error);
    if (cause === null) return;
    say(cause.message);
    process.exit(exitStatus.usage);
  };
  process.prependListener('uncaughtException', end).prependListener('unhandledRejection', end);
  return { [Symbol.dispose]: () => void process.off('uncaughtException', end).off('unhandledRejection', end) };
}

/** @throws UsageError if a command would ignore the options of Kubernetes, and load this machine */
function refuseUnusedCluster(program: Command, named: Command): void {
  const { environment = '', on } = named.opts<{ environment?: string; on?: string }>();
  const given = program.options.find((option) => option.attributeName() in clusterAccess(program));
  if (given === undefined || on !== undefined || traitsOf(environment).isRemote === true) return;
  // These may find the environment in a stored run.
  if (['doctor', 'replay', 'shrink'].includes(named.name())) return;
  throw new UsageError(`${given.long} needs --environment kubernetes, or --on kubernetes for a hunt or a nightly run.`);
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
    .option('--help-all', 'like --help, but with all commands and options')
    .option(
      '--privileged',
      'if this machine cannot simulate, use a privileged Docker container without asking (default: BALLOTPROOF_PRIVILEGED, yes or no; else your saved choice)',
    )
    .configureOutput({
      writeOut: (text) => process.stdout.write(withShippedFiles(text)),
      writeErr: () => undefined, // errors are printed once, by `main`
    })
    .exitOverride();
  withHelp(program, {
    rare: ['--help-all', '--privileged', ...clusterOptionHelps.map(([flag]) => flag.replace(/ .*/, ''))],
    notes: ['Every command has --help. Start with "systems new", and then "hunt".'],
    statuses: exitStatuses,
    example: ['systems new my-kv'],
  });
  program.optionsGroup(clusterHeading);
  for (const [flag, help] of clusterOptionHelps) program.option(flag, help);
  addWhenNamed(program, end);
  program.commandsGroup('Test your system:');
  program.command('systems').description('create or check the definition of your system, or list bundled ones');
  program.command('run').description('start a cluster, inject faults, and check what its clients saw');
  program.command('hunt').description('try random workloads and faults until a run fails');
  program.command('replay').description('repeat a run, and say whether it fails again');
  program.command('shrink').description('reduce a failing run to a small one that still fails');
  program.command('retest').description('check that a change of your program fixes a failure');
  program.command('bisect').description('find the commit that brought a bug');
  program.command('export').description('write a regression test to commit, or pack a run for a bug report');
  program.command('nightly').description('run a suite of tests for a limited time, and report what is new');
  program.command('maelstrom').description('test a node that was written for Maelstrom, with the same flags');
  program.commandsGroup('Results and examples:');
  program.command('check').description('check a stored run or a history file');
  withHelp(program.command('compare'), {
    notes: [
      'For two runs it prints the throughput and latency without faults, and the throughput during each kind of fault, with 95 % confidence intervals. It also prints the costs of nodes and links that differ most, such as dials and open files.',
    ],
    example: [
      ...['before', 'after'].map((store) => `run --system ${exampleSystem} --store ${store}`),
      'compare before/latest after/latest',
    ],
  })
    .description('show two stored runs or nightly runs side by side')
    .argument('<run>', 'directory of a run or a nightly run')
    .argument('<other>', 'directory of another one')
    .option('--json', jsonHelp)
    .action(async (one: string, other: string, options: Readonly<{ json?: boolean }>) =>
      end(await (await import('./compare.ts')).compareCommand(one, other, options)),
    );
  withHelp(program.command('list'), { example: ['list'] })
    .description('list the presets and workloads of "run"')
    .action(async () => end((await import('./list.ts')).listCommand()));
  program.command('findings').description('reproduce known bugs of databases');
  program.commandsGroup('Choose quorums:');
  program.command('quorum').description('check, compare and test quorum sizes');
  program.commandsGroup('This machine:');
  withHelp(program.command('doctor'), {
    notes: [
      'It builds the node image, as the first run in Docker would, and starts small clusters, which it removes again. With --namespace NAME it checks that namespace of Kubernetes instead.',
    ],
    example: ['doctor'],
  })
    .description('show which environments work here, and how to enable the others')
    .option('--json', jsonHelp)
    .action(async (options: Readonly<{ json?: boolean }>) =>
      end(await (await import('./doctor.ts')).doctorCommand(clusterAccess(program), options)),
    );
  withHelp(program.command('clean'), {
    rare: ['--passed'],
    notes: [
      'It also removes their disks and private folders, and leaves alone the runs that are still going. Each run does the same when it starts, and goes on if that fails. Only this command and "bisect" remove the checkout of a killed search for a commit.',
    ],
    example: ['clean'],
  })
    .description('remove the processes, containers and networks of killed runs')
    .option('--store <dir>', storeHelp, storeDefault)
    .option('--passed', 'also remove the passed runs and hunts of nightly runs')
    .action(async (options: Readonly<{ store: string; passed?: boolean }>) =>
      end(await (await import('./clean.ts')).cleanCommand(options)),
    );
  program.commandsGroup('Help:').helpCommand('help [command]', 'show the help of a command');
  program.commandsGroup(builtInHeading);
  program.command('explore').description('try every order of events in a small cluster');
  program.command('mutants').description('verify that broken protocols are caught and the correct one passes');
  return program;
}

class Program extends Command {
  override parseOptions(args: string[]): ParseOptionsResult {
    const parsed = super.parseOptions(withJoinedSettings(args));
    // The named command finds `--help` among the options that the program does not know.
    return this.getOptionValue('helpAll') === true ? { ...parsed, unknown: ['--help', ...parsed.unknown] } : parsed;
  }
}
