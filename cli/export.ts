import { accessSync, constants, existsSync, statSync } from 'node:fs';
import { homedir, hostname, tmpdir, userInfo } from 'node:os';
import { basename, delimiter, dirname } from 'node:path';
import type { Command } from 'commander';
import { orElse, refuseWithoutFolder, UsageError } from '#foundation';
import { exportedText, exportRun } from '#harness/export';
import { exitStatus } from '#harness/judge';
import { runFiles } from '#harness/run';
import { readRun, repeatableRun } from '#systems';
import { type HelpPage, withHelp } from './help-page.ts';
import { jsonHelp } from './help-texts.ts';
import { printResult, say } from './print.ts';
import { terminalRunner } from './terminal-runner.ts';

type ExportOptions = Readonly<{ out?: string; system?: string; json?: boolean }>;

/** Adds options and the action to the `export` command. */
export function addExport(command: Command, end: (status: number) => void): void {
  withHelp(command, exportHelp)
    .argument('<run>', 'directory of a run, such as store/latest or a result of "shrink"')
    .option('--out <file>', 'the archive (default: SYSTEM-ANOMALY-SEED.tar.gz)')
    .option('--system <file>', 'the definition of the run, if it has moved')
    .option('--json', jsonHelp)
    .action(async (run: string, options: ExportOptions) =>
      end(await exportCommand(run, options, command.parent?.version() ?? '')),
    );
}

async function exportCommand(directory: string, options: ExportOptions, version: string): Promise<number> {
  const { out, system } = options;
  refuseOut(out);
  if (!existsSync(runFiles(directory).plan))
    throw new UsageError(`${directory} is not the directory of a run; give one such as store/latest.`);
  const run = await repeatableRun(directory, 'replay', system);
  if (run?.takesSystem !== true)
    throw new UsageError(
      'export works only for runs of a defined system. For the built-in node, pass on the "Reproduce:" command.',
    );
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
  const exported = await exportRun(run, { out, version, account, runner, read: readRun });
  if (exported === null) say('interrupted; no archive is written');
  else printResult(options, exported, () => exportedText(exported, directory, run.files.directory));
  return exported === null ? exitStatus.unknown : exitStatus.valid;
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
    'The archive has a page of Markdown for a tracker, the logs, the diagram, the capture, and the plan and scripts that repeat the run. Binaries are only named, with their hash. Your folders, user name, host name and the "secrets" of the definition are left out. Nothing is sent anywhere.',
    'Shrink the run first. A simulated run is replayed once, to see that its cleaned copy repeats.',
  ],
  statuses: '0 the archive is written, 2 interrupted, 254 wrong usage, 255 internal error',
  condition: 'after a run has failed',
  example: ['export store/latest'],
};
