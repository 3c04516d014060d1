import { cpSync, existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { BenchUsageError } from '../options.ts';

/** The definition of a store is `NAME.yaml`. */
export type Store = 'paxos-kv' | 'my-jobs';

const examples = join(import.meta.dirname, '../../../examples/systems');
const patches = join(import.meta.dirname, 'patches');
const condaPrefix = join(import.meta.dirname, '../../../node_modules/.cache/go');
const timeout = 600_000;

/** Copies the store and its definition into `directory`, and applies the patches. @throws if one does not apply */
export async function plantStore(store: Store, names: readonly string[], directory: string): Promise<void> {
  if (store === 'paxos-kv') cpSync(join(import.meta.dirname, store), directory, { recursive: true });
  else
    for (const name of [store, `${store}.yaml`])
      cpSync(join(examples, name), join(directory, name), { recursive: true });
  // A simulation shows a repository at a fixed path, so the random name of the directory changes no run.
  await execa('git', ['init', '--quiet'], { cwd: directory, timeout });
  for (const name of names) await execa('git', ['apply', join(patches, `${name}.patch`)], { cwd: directory, timeout });
}

/** The names of the patches that plant a bug in `paxos-kv`. */
export function bugNames(): readonly string[] {
  return readdirSync(patches)
    .flatMap((file) => /^(.+)\.patch$/.exec(file)?.[1] ?? [])
    .toSorted();
}

/** Builds the store in `directory`, where its definition expects it. With `namesSources`, a hunt can find the changed lines. */
export async function buildStore(store: Store, directory: string, namesSources: boolean): Promise<void> {
  if (store !== 'paxos-kv') return;
  const go = await findGo();
  // Without paths and commits in the program, a seed gives the same run in every checkout.
  await execa(go, ['build', `-trimpath=${!namesSources}`, '-buildvcs=false'], {
    cwd: directory,
    env: { CGO_ENABLED: '0' },
    timeout,
  });
}

/** The `go` on the PATH, or else one from conda-forge, which is installed once. @throws BenchUsageError if there is neither */
async function findGo(): Promise<string> {
  if (!(await execa('go', ['version'], { reject: false, timeout })).failed) return 'go';
  const go = join(condaPrefix, 'bin/go');
  if (existsSync(go)) return go;
  const create = ['create', '--yes', '--prefix', condaPrefix, '--override-channels', '-c', 'conda-forge', 'go-nocgo'];
  const { failed, code, stderr } = await execa('micromamba', create, { reject: false, timeout });
  if (!failed) return go;
  const why = code === 'ENOENT' ? 'is missing too' : `could not install it (${stderr.trim().split('\n').at(-1)})`;
  throw new BenchUsageError(`bugs: go is not on the PATH, and micromamba ${why}; install Go 1.19 or newer.`);
}
