import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { $, retry } from 'zx';
import { type DebianRelease, enginePrograms } from './engine-programs.ts';

/** `plugins`: their files, by name. `settings`: as in daemon.json. */
export type OtherEngine = Readonly<{ bin: string; plugins: Readonly<Record<string, string>>; settings: object }>;

/** The engines of users that differ from that of CI. Each function installs what is missing. */
export const otherEngines: Readonly<Record<string, () => Promise<OtherEngine>>> = {
  // It has no buildx, and its Compose is the program docker-compose 1.29.
  '20.10': async () => {
    await $`${fileURLToPath(new URL('../../../.ci/install', import.meta.url))} docker-compose`;
    return engineOf('bookworm');
  },
  '26': () => engineOf('trixie'),
  // New installations of Docker keep their images in containerd.
  containerd: async () => {
    const { bin, plugins } = await engineOf('testing');
    const compose = join(await fromCondaForge('docker-compose', '5.5.1'), 'bin/docker-compose');
    const settings = { features: { 'containerd-snapshotter': true } };
    return { bin, plugins: { ...plugins, 'docker-compose': compose }, settings };
  },
};

async function engineOf(release: DebianRelease): Promise<OtherEngine> {
  const { bin, plugins: folder } = await enginePrograms(release);
  const files = ['docker-buildx', 'docker-compose'].map((name) => [name, join(folder, name)] as const);
  return { bin, plugins: Object.fromEntries(files.filter(([, path]) => existsSync(path))), settings: {} };
}

/** The prefix of a package that needs no others. */
async function fromCondaForge(name: string, version: string): Promise<string> {
  const prefix = `/usr/local/lib/ballotproof-${name}-${version}`;
  const flags = ['--quiet', '--yes', '--override-channels', '--channel', 'conda-forge', '--no-deps'];
  if (!existsSync(join(prefix, 'bin', name)))
    await retry(
      3,
      '5s',
      () => $({ timeout: '10m' })`micromamba create ${flags} --prefix ${prefix} ${name}==${version}`,
    );
  return prefix;
}
