import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { homedir, hostname, tmpdir, userInfo } from 'node:os';
import { basename, delimiter, dirname } from 'node:path';
import type { Command } from 'commander';
import { askedWorkers, durationMs, exitStatus, orElse, refuseWithoutFolder, UsageError } from '#foundation';
import { moveEarlyToSimulate } from '#harness/cluster';
import type { TestedSystem } from '#harness/plan';
import { hasLocalNodes } from '#harness/report';
import {
  exportedTestText,
  exportedText,
  exportRun,
  exportTest,
  localRun,
  mayReplace,
  type RepeatableRun,
  sideFailureLines,
} from '#harness/search';
import { runFiles } from '#harness/stored';
import { repeatableRun } from '#systems';
import { type HelpPage, withHelp } from './help-page.ts';
import { jsonHelp, storeDefault } from './help-texts.ts';
import { printResult, say } from './print.ts';
import { readRun } from './read-run.ts';
import { answerNotFound } from './search/on-local-run.ts';
import { terminalRunner } from './terminal-runner.ts';

type ExportOptions = Readonly<{
  out?: string;
  test?: string;
  timeLimit?: string;
  workers?: string;
  store?: string;
  system?: string;
  json?: boolean;
}>;

const usualTimeLimit = '20m';

/** Adds options and the action to the `export` command. */
export function addExport(command: Command, end: (status: number) => void): void {
  withHelp(command, exportHelp)
    .argument('<run>', 'directory of a run, such as store/latest or a result of "shrink"')
    .option('--test <file>', 'write a regression test for "retest", such as faults/lost-write.yaml')
    .option('--out <file>', 'without --test: the archive (default: SYSTEM-ANOMALY-SEED.tar.gz)')
    .option('--time-limit <time>', `with --test: stop the runs after this time (default: ${usualTimeLimit})`)
    .option('--workers <n>', 'with --test: simulations at once (default: one for each core)')
    .option('--store <dir>', `with --test: where its runs are stored (default: ${storeDefault})`)
    .option('--system <file>', 'the definition of the run, if it has moved')
    .option('--json', jsonHelp)
    .action(async (run: string, options: ExportOptions) =>
      end(await exportCommand(run, options, command.parent?.version() ?? '')),
    );
}

async function exportCommand(directory: string, options: ExportOptions, version: string): Promise<number> {
  const { out, system, test } = options;
  if (test !== undefined && out !== undefined) throw new UsageError('--test and --out cannot be combined.');
  if (test === undefined && (options.timeLimit ?? options.workers ?? options.store) !== undefined)
    throw new UsageError('--time-limit, --workers and --store work only with --test; leave them out.');
  if (test === undefined) refuseOut(out);
  else refuseTest(test);
  if (!existsSync(runFiles(directory).plan))
    throw new UsageError(`${directory} is not the directory of a run; give one such as store/latest.`);
  const run = await repeatableRun(directory, system);
  if (run?.defined === undefined)
    throw new UsageError(
      'export works only for runs of a defined system. For the built-in node, pass on the "Reproduce:" command.',
    );
  if (test !== undefined) return exportTestCommand(run, run.defined.system, test, options);
  const { USER, LOGNAME, SUDO_USER, PATH = '' } = process.env;
  const user = orElse(() => userInfo(), null);
  const account = {
    users: [user?.username, USER, LOGNAME, SUDO_USER].flatMap((name) => name ?? []),
    host: hostname(),
    homes: [homedir(), user?.homedir ?? ''],
    path: PATH.split(delimiter),
    workingFolder: process.cwd(),
  };
  using runner = terminalRunner(tmpdir(), { stopping: 'stopping', isQuiet: true });
  const exported = await exportRun(run, { out, version, account, runner, read: readRun, open: repeatableRun });
  if (exported === null) say('interrupted; no archive is written');
  else printResult(options, exported, () => exportedText(exported, directory, run.files.directory));
  return exported === null ? exitStatus.unknown : exitStatus.valid;
}

async function exportTestCommand(
  run: RepeatableRun,
  system: () => Promise<TestedSystem>,
  path: string,
  options: ExportOptions,
): Promise<number> {
  const { store = storeDefault, timeLimit = usualTimeLimit } = options;
  const timeLimitMs = durationMs('--time-limit', timeLimit, { bare: 'seconds' });
  const deadline = AbortSignal.timeout(Math.ceil(timeLimitMs));
  const halfTime = AbortSignal.timeout(Math.ceil(timeLimitMs / 2));
  const workers = askedWorkers(options.workers);
  const isReal = hasLocalNodes(run.plan);
  if (!isReal) await moveEarlyToSimulate();
  using runner = terminalRunner(store, { stopping: 'stopping: the finished runs give the rate', isQuiet: true });
  const local = await localRun(run, { runner, store, workers, deadline: halfTime, confirms: false });
  if (!('run' in local)) {
    if (!isReal || runner.stop.aborted) return answerNotFound(local, '--test', options);
    say(`measuring the regression test on real nodes: ${local.obstacle ?? local.sentence}`);
  }
  const request = { path, system: await system(), runner, store, deadline, halfTime, workers };
  const exported = await exportTest('run' in local ? local.run : run, request);
  if (exported.file === null && !('run' in local) && local.obstacle === null) {
    say(exported.sentence);
    const otherFailures = [...local.otherFailures, ...exported.otherFailures];
    return answerNotFound({ ...local, otherFailures }, '--test', options);
  }
  for (const line of sideFailureLines(local.otherFailures)) say(line);
  printResult(options, exported, () => exportedTestText(exported));
  return exported.file === null ? exitStatus.unknown : exitStatus.valid;
}

/** People edit these files, and a definition has the same ending, so only the first file of a run is replaced. @throws UsageError */
function refuseTest(path: string): void {
  if (!/.\.ya?ml$/.test(basename(path)))
    throw new UsageError(`--test ${path}: give the name of a file such as faults/lost-write.yaml.`);
  if (existsSync(path) && !mayReplace(path))
    throw new UsageError(`--test ${path}: the file exists; remove it, or choose another name.`);
  let folder = dirname(path);
  while (!existsSync(folder) && folder !== dirname(folder)) folder = dirname(folder);
  if (!orElse(() => accessSync(`${folder}/`, constants.W_OK) === undefined, false))
    throw new UsageError(`--test ${path}: ${folder} is not a folder that can be written. Choose another.`);
}

/** Before the work starts. @throws UsageError */
function refuseOut(out: string | undefined): void {
  refuseWithoutFolder('--out', out);
  if (
    out !== undefined &&
    (!/^[^.-].*\.tar\.gz$/.test(basename(out)) || orElse(() => statSync(out).isDirectory(), false))
  )
    throw new UsageError(`--out ${out}: give the name of a file such as bug.tar.gz.`);
  const folder = dirname(out ?? '.');
  if (!orElse(() => accessSync(folder, constants.W_OK) === undefined, false))
    throw new UsageError(`the folder ${folder} cannot be written. Choose another with --out.`);
}

const exportHelp: HelpPage = {
  notes: [
    'A regression test has only the steps that bring the failure about. Commit it, and CI can run it with "retest". Write it before you fix the bug: it is run several times, to record how often it fails and what those runs reach. A failure that only real nodes show is measured on those.',
    'The archive has a page of Markdown for a tracker, the logs, the diagram, the capture, and the plan and scripts that repeat the run. Binaries are only named, with their hash. Your folders, user name, host name and secrets are left out. Nothing is sent anywhere.',
    'Shrink the run first. A simulated run is replayed once, to see that its cleaned copy repeats.',
  ],
  statuses: '0 the file is written, 2 interrupted or the test does not fail, 254 wrong usage, 255 internal error',
  condition: 'after a run has failed',
  example: ['export store/latest'],
};
