import { cpSync, existsSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { BenchUsageError } from '../options.ts';

/** The name that selects the store without a bug. */
export const noBug = 'none';

const sources = join(import.meta.dirname, 'paxos-kv');
const patches = join(import.meta.dirname, 'patches');
const condaPrefix = join(import.meta.dirname, '../../../node_modules/.cache/go');
const timeout = 600_000;

/** Copies the store and its definition into `directory`, and applies the patch of `bug`. @throws if the patch does not apply */
export async function plantBug(bug: string, directory: string): Promise<void> {
  cpSync(sources, directory, { recursive: true });
  if (bug === noBug) return;
  const env = { GIT_CEILING_DIRECTORIES: dirname(directory) }; // the directory may be inside a checkout
  await execa('git', ['apply', join(patches, `${bug}.patch`)], { cwd: directory, env, timeout });
}

/** The names of all patches. */
export function bugNames(): readonly string[] {
  return readdirSync(patches)
    .flatMap((file) => /^(.+)\.patch$/.exec(file)?.[1] ?? [])
    .toSorted();
}

/** Builds the store in `directory`, where its definition expects it. */
export async function buildStore(go: string, directory: string): Promise<void> {
  // Without paths and commits in the program, a seed gives the same run in every checkout.
  await execa(go, ['build', '-trimpath', '-buildvcs=false'], { cwd: directory, env: { CGO_ENABLED: '0' }, timeout });
}

/** The `go` on the PATH, or else one from conda-forge, which is installed once. @throws BenchUsageError if there is neither */
export async function findGo(): Promise<string> {
  if (!(await execa('go', ['version'], { reject: false, timeout })).failed) return 'go';
  const go = join(condaPrefix, 'bin/go');
  if (existsSync(go)) return go;
  const create = ['create', '--yes', '--prefix', condaPrefix, '--override-channels', '-c', 'conda-forge', 'go-nocgo'];
  const { failed, code, stderr } = await execa('micromamba', create, { reject: false, timeout });
  if (!failed) return go;
  const why = code === 'ENOENT' ? 'is missing too' : `could not install it (${stderr.trim().split('\n').at(-1)})`;
  throw new BenchUsageError(`bugs: go is not on the PATH, and micromamba ${why}; install Go 1.21 or newer.`);
}
