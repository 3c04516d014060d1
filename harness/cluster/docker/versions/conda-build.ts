import { mkdtemp, readdir, readFile, readlink, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { execa } from 'execa';
import type { ContextFile } from '../build-image.ts';
import { failureLines } from '../failure-lines.ts';
import { type Installed, type VersionBuild, type VersionRequest, versionFile } from './version-build.ts';
import { nearestVersions, newestMatch } from './version-numbers.ts';

/** Programs such as PostgreSQL have this path built in, so micromamba rewrites them for it. */
const prefix = '/opt/conda';
const baseGlibc = '2.36';
const timeoutMinutes = 30;
/** Files that only a compiler or a reader needs. */
const unused = /^(include|man|share\/(doc|man|info))\/|\.a$/;
const noMicromamba =
  'conda-forge needs the program "micromamba" on the PATH (install it: https://mamba.readthedocs.io/en/latest/installation/micromamba-installation.html)';

/**
 * Installs a version from conda-forge with the user's micromamba, and builds an image with the result. Returns null if it succeeded,
 * otherwise why conda-forge cannot provide the version.
 */
export async function condaBuild(request: VersionBuild): Promise<string | null> {
  const { packages, base, build } = request;
  const folder = await mkdtemp(join(tmpdir(), 'ballotproof-conda-'));
  try {
    const installed = join(folder, 'conda');
    const created = await condaInstall(request, { installed, prefix, glibc: baseGlibc });
    if ('problem' in created) return created.problem;
    const dockerfile = [
      `FROM ${base}`,
      `COPY conda ${prefix}`,
      `ENV PATH=${prefix}/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin`,
      `RUN echo '${packages[0]} ${created.exact} from conda-forge' >${versionFile}\n`,
    ].join('\n');
    const failure = await build(contextFiles(dockerfile, installed));
    return failure === null ? null : `the build with conda-forge's package failed: ${failure.error}`;
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

/** Installs a version into the new folder `installed`, for use at the path `prefix`. `glibc`: its version there (default: as here). */
export async function condaInstall(
  request: VersionRequest,
  { installed, prefix: used, glibc }: Readonly<{ installed: string; prefix: string; glibc?: string }>,
): Promise<Installed> {
  const { packages, version } = request;
  const [main = '', ...others] = packages;
  const found = await micromamba(['search', '--json', main], request, glibc);
  if ('problem' in found) return found;
  const offered = versionsIn(found.output);
  const exact = newestMatch(version, offered);
  if (offered.length === 0) return { problem: `conda-forge has no package ${main} for this processor` };
  if (exact === null) return { problem: `the nearest on conda-forge: ${nearestVersions(version, offered).join(', ')}` };
  const place = ['--prefix', installed, '--relocate-prefix', used];
  const created = await micromamba(
    ['create', '--yes', '--quiet', ...place, `${main}==${exact}`, ...others],
    request,
    glibc,
  );
  return 'problem' in created ? created : { exact };
}

/** Runs micromamba for the image's platform, which may differ from this machine's. */
async function micromamba(
  args: readonly string[],
  { architecture, signal }: VersionRequest,
  glibc: string | undefined,
): Promise<Readonly<{ output: string }> | Readonly<{ problem: string }>> {
  const platform = { x64: 'linux-64', arm64: 'linux-aarch64' }[architecture] ?? `linux-${architecture}`;
  const source = ['--override-channels', '--channel', 'conda-forge', '--platform', platform];
  const ended = await execa('micromamba', [...args, ...source], {
    cancelSignal: signal,
    env: glibc === undefined ? {} : { CONDA_OVERRIDE_GLIBC: glibc },
    stdin: 'ignore',
    timeout: timeoutMinutes * 60_000,
    reject: false,
  });
  signal.throwIfAborted();
  if (ended.exitCode === 0) return { output: ended.stdout };
  if (ended.code === 'ENOENT') return { problem: noMicromamba };
  const cause = ended.timedOut ? `no end after ${timeoutMinutes} minutes` : failureLines(ended.stderr).join(' | ');
  return { problem: `"micromamba ${args[0]}" failed (${cause === '' ? ended.shortMessage : cause})` };
}

/** The plain version numbers in the output of a search. Release candidates are left out. */
function versionsIn(output: string): readonly string[] {
  return [...new Set(Array.from(output.matchAll(/"version":\s*"([\d.]+)"/g), ([, version = '']) => version))];
}

/** Every user of the image may read the files, whatever the umask of this process is. */
async function* contextFiles(dockerfile: string, installed: string): AsyncGenerator<ContextFile> {
  yield { name: 'Dockerfile', content: Buffer.from(dockerfile) };
  for (const entry of await readdir(installed, { recursive: true, withFileTypes: true })) {
    const path = join(entry.parentPath, entry.name);
    const inside = relative(installed, path);
    if (unused.test(inside)) continue;
    const name = `conda/${inside}`;
    const content = Buffer.alloc(0);
    if (entry.isSymbolicLink()) yield { name, content, type: 'symlink', linkname: await readlink(path) };
    else if (entry.isDirectory()) yield { name, content, type: 'directory', mode: 0o755 };
    else yield { name, content: await readFile(path), mode: (await stat(path)).mode & 0o100 ? 0o755 : 0o644 };
  }
}
