import { mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { execa, type Subprocess } from 'execa';
import { parse } from 'yaml';
import { testFolder } from '#foundation/testing';

type Variables = Readonly<Record<string, string | undefined>>;

export type EndedJob = Readonly<{
  status: number | undefined;
  log: string;
  summary: string;
  outputs: Readonly<Record<string, string>>;
}>;

export type CiRunner = Readonly<{
  folder: string;
  /** The working directory of the job. */
  project: string;
  /** Writes a file, with a path relative to `folder`. */
  write(path: string, text: string): void;
  /** All calls of `sudo`, one on each line. */
  sudoCalls(): string;
  /** Runs the scripts of action.yml, from the Ballotproof in `checkout`. */
  job(checkout: string, command: string, variables?: Variables, onStart?: (job: Subprocess) => void): Promise<EndedJob>;
}>;

const { runs } = parse(readFileSync(join(import.meta.dirname, '../../action.yml'), 'utf8')) as Readonly<{
  runs: Readonly<{ steps: readonly Readonly<{ run?: string }>[] }>;
}>;
const scriptWith = (file: string): string => runs.steps.find(({ run }) => run?.includes(file))?.run ?? '';

/** Imitates a runner of GitHub with Ubuntu 24.04, until the test ends. Its `sudo` and `sysctl` are stubs, so this machine is never changed. */
export function ciRunner(): CiRunner {
  const folder = realpathSync(testFolder('ballotproof-ci-'));
  const project = join(folder, 'project');
  mkdirSync(project);
  const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  };
  write('sudo-calls', '');
  write('stubs/sudo', `#!/bin/sh\necho sudo "$@" >> '${folder}/sudo-calls'\n`);
  write('stubs/sysctl', '#!/bin/sh\necho 1\n');

  const job: CiRunner['job'] = async (checkout, command, variables, onStart) => {
    for (const file of ['summary', 'outputs']) write(file, '');
    const env = {
      PATH: [join(folder, 'stubs'), process.env['PATH']].join(delimiter),
      RUNNER_ENVIRONMENT: 'github-hosted',
      GITHUB_ACTIONS: undefined,
      RUNNER_TEMP: folder,
      GITHUB_ACTION_PATH: checkout,
      GITHUB_STEP_SUMMARY: join(folder, 'summary'),
      GITHUB_OUTPUT: join(folder, 'outputs'),
      BALLOTPROOF_COMMAND: command,
      BALLOTPROOF_JOB_NAME: 'hunt-0',
      ...variables,
    };
    const child = execa('bash', ['-e', '-c', scriptWith('ci-job.mjs')], {
      cwd: project,
      env,
      reject: false,
      all: true,
    });
    onStart?.(child);
    const { exitCode, all } = await child;
    if (read('outputs').includes('has-started=true'))
      await execa('bash', ['-e', '-c', scriptWith('ci-archive.mjs')], { cwd: project, env });
    const lines = Array.from(read('outputs').matchAll(/^(.+?)=(.*)$/gm), ([, key, value]) => [key, value]);
    return { status: exitCode, log: all, summary: read('summary'), outputs: Object.fromEntries(lines) };
  };
  return { folder, project, write, sudoCalls: () => read('sudo-calls'), job };
}
