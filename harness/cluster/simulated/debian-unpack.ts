import { mkdir, readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { failureLines } from '../docker/failure-lines.ts';
import { debianSuites } from '../docker/versions/debian-build.ts';
import type { Installed, VersionRequest } from '../docker/versions/version-build.ts';
import { newestMatch } from '../docker/versions/version-numbers.ts';

const timeoutMinutes = 30;
const keyring = '/usr/share/keyrings/debian-archive-keyring.gpg';

/**
 * Unpacks packages into `folder`, from the oldest release of Debian that has the version. Of their dependencies it takes only those that have to be
 * of an exact version: they are parts of the same program. It needs no root, and does not touch the package lists of this machine.
 */
export async function debianUnpack({ packages, version, signal }: VersionRequest, folder: string): Promise<Installed> {
  const [main = ''] = packages;
  const own = join(folder, 'apt');
  const run = async (program: string, ...args: readonly string[]): Promise<string> => {
    const options = { cwd: own, cancelSignal: signal, timeout: timeoutMinutes * 60_000, reject: false };
    const ended = await execa(program, args, { ...options, stdin: 'ignore' });
    signal.throwIfAborted();
    if (ended.exitCode === 0) return ended.stdout;
    if (ended.code === 'ENOENT') throw new Error(`it needs the program "${program}"`);
    throw new Error(failureLines(ended.stderr).at(-1) ?? ended.shortMessage);
  };
  const apt = (...args: readonly string[]): Promise<string> => run('apt-get', '-qq', '-c', 'apt.conf', ...args);
  const unpackAll = async (): Promise<void> => {
    const wanted = new Set(packages); // the loop also visits what it adds
    for (const name of wanted) {
      await apt('download', name);
      for (const file of (await readdir(own)).filter((one) => one.endsWith('.deb'))) {
        await run('dpkg-deb', '-x', file, folder);
        for (const part of exactDependencies(await run('dpkg-deb', '-f', file, 'Depends'))) wanted.add(part);
        await rm(join(own, file));
      }
    }
  };
  const offers: string[] = [];
  for (const suite of debianSuites) {
    try {
      await prepareApt(own, suite);
      await apt('update', '--error-on=any');
      // Debian's 1:11.8.9+ds-1 is the vendor's 11.8.9.
      const [, exact = 'none'] = /_(?:\d+%3a)?(\d[\d.]*)/.exec(await apt('download', '--print-uris', main)) ?? [];
      if (newestMatch(version, [exact]) === null) {
        offers.push(`${suite} has ${exact}`);
        continue;
      }
      await unpackAll();
      return { exact };
    } catch (error) {
      signal.throwIfAborted();
      offers.push(`${suite} cannot be used (${(error as Error).message})`);
    } finally {
      await rm(own, { recursive: true, force: true });
    }
  }
  return { problem: `Debian ${offers.join(', ')}` };
}

/** `depends`: a field such as `adduser, kv-tools (= 3.5-1), libc6 (>= 2.34)`. */
function exactDependencies(depends: string): readonly string[] {
  return Array.from(depends.matchAll(/(?:^|,)\s*([a-z\d][a-z\d+.-]+)(?::\w+)? \(= /g), ([, name = '']) => name);
}

/** The proxies of this machine apply, but not its sources and its hooks. */
async function prepareApt(own: string, suite: string): Promise<void> {
  await mkdir(join(own, 'lists', 'partial'), { recursive: true });
  await writeFile(join(own, 'sources.list'), `deb [signed-by=${keyring}] http://deb.debian.org/debian ${suite} main\n`);
  const settings = {
    'Dir::Etc::SourceList': join(own, 'sources.list'),
    'Dir::Etc::SourceParts': '/dev/null',
    'Dir::Etc::Preferences': '/dev/null',
    'Dir::Etc::PreferencesParts': '/dev/null',
    'Dir::State::Lists': join(own, 'lists'),
    'Dir::State::Status': '/dev/null',
    'Dir::Cache': own,
    'Dir::Cache::PkgCache': 'packages.bin',
    'Acquire::Languages': 'none',
  };
  const lines = [
    '#clear APT::Update;',
    '#clear APT::Default-Release;',
    ...Object.entries(settings).map(([key, value]) => `${key} "${value}";`),
  ];
  await writeFile(join(own, 'apt.conf'), `${lines.join('\n')}\n`);
}
