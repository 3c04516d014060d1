import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { $, retry } from 'zx';

/** The programs of one version of Docker. */
export type EnginePrograms = Readonly<{ bin: string; plugins: string }>;

/** The releases of Debian whose Docker runs on Debian 12, and their packages. */
const packagesOf = {
  bookworm: ['docker.io', 'containerd'],
  trixie: ['docker.io', 'docker-cli', 'docker-buildx', 'docker-compose', 'containerd'],
  testing: ['docker.io', 'docker-cli', 'docker-buildx', 'docker-compose', 'containerd'],
} as const;

export type DebianRelease = keyof typeof packagesOf;

/** They have to come from the machine's own release, because those of a newer one need a newer glibc. */
export const machinePackages: readonly string[] = ['runc', 'tini', 'iptables', 'procps'];

export const debianKeyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/** Unpacks the Docker of a release of Debian into a folder of its own, unless it is there. The packages of the machine stay as they are. */
export async function enginePrograms(release: DebianRelease): Promise<EnginePrograms> {
  const folder = `/usr/local/lib/ballotproof-docker-${release}`;
  const programs = { bin: join(folder, 'bin'), plugins: join(folder, 'usr/libexec/docker/cli-plugins') };
  if (existsSync(folder)) return programs;
  console.log(`Unpacking the Docker of Debian ${release} into ${folder} ...`);
  const draft = `${folder}.${process.pid}`;
  try {
    await unpack(release, draft);
    await linkPrograms(draft);
    await rename(draft, folder);
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
  return programs;
}

/** apt gets package lists of its own, and checks their signatures as usual. */
async function unpack(release: DebianRelease, folder: string): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), 'ballotproof-apt-'));
  try {
    const source = `deb [signed-by=${debianKeyring}] http://deb.debian.org/debian ${release} main\n`;
    await writeFile(join(work, 'sources.list'), source);
    await mkdir(join(work, 'lists/partial'), { recursive: true });
    const settings = [
      `Dir::Etc::SourceList=${work}/sources.list`,
      'Dir::Etc::SourceParts=-',
      `Dir::State::Lists=${work}/lists`,
      'Dir::State::status=/dev/null',
      `Dir::Cache=${work}`,
      'Acquire::Languages=none',
      'APT::Sandbox::User=root',
      'APT::Update::Error-Mode=any',
    ].flatMap((setting) => ['-o', setting]);
    const inWork = $({ cwd: work, timeout: '10m' });
    await retry(3, '5s', async () => {
      await inWork`apt-get ${settings} update`;
      await inWork`apt-get ${settings} download ${packagesOf[release]}`;
    });
    for (const name of await readdir(work)) if (name.endsWith('.deb')) await inWork`dpkg -x ${name} ${folder}`;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

async function linkPrograms(folder: string): Promise<void> {
  const links = new Map<string, string>();
  for (const place of ['usr/bin', 'usr/sbin', 'usr/libexec/docker']) {
    await mkdir(join(folder, place), { recursive: true });
    for (const entry of await readdir(join(folder, place), { withFileTypes: true }))
      if (entry.isFile()) links.set(entry.name, join('..', place, entry.name));
  }
  links.set('docker-init', '/usr/bin/tini-static');
  await mkdir(join(folder, 'bin'));
  await mkdir(join(folder, 'usr/libexec/docker/cli-plugins'), { recursive: true });
  for (const [name, target] of links) await symlink(target, join(folder, 'bin', name));
}

/** Lets every user of the machine find the client and its plugins. A file that is there already stays. */
export async function offerClient({ bin, plugins }: EnginePrograms): Promise<void> {
  const links = [
    { target: join(bin, 'docker'), place: '/usr/local/bin' },
    ...(await readdir(plugins)).map((name) => ({ target: join(plugins, name), place: pluginFolder })),
  ];
  for (const { target, place } of links) {
    const link = join(place, basename(target));
    await mkdir(dirname(link), { recursive: true });
    if (!existsSync(link)) await $`ln -sf ${target} ${link}`;
  }
}

/** The first place where every client looks for plugins, after the user's own folder. */
export const pluginFolder = '/usr/local/lib/docker/cli-plugins';
