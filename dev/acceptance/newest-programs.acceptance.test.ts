import { copyFileSync, mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeAll, describe, expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { condaPrograms, debianRoot } from './testing/downloaded-programs.ts';
import { type ProgramResult, projectDirectory, type Shell } from './testing/shell.ts';

// The other tests use the programs of Debian 12. These repeat the cheapest of them in Debian 13, with newer programs from conda-forge first on
// the PATH. docs/reference/platforms.md names the versions.

const fromDebian =
  `etcd-server nats-server zookeeper e2fsprogs libfaketime tshark procps libc6-dev libjacoco-java`.split(' ');

/** In the order of the PATH. Each group needs another version of Python, so it gets a folder of its own. */
const fromConda = [
  'python=3.15.1 redis-server=8.8.0',
  'gcc=16.2.0 gxx=16.2.0 binutils=2.46.1 go-nocgo=1.26.3 openjdk=25.0.2 git=2.56.0 coreutils=9.11 tar=1.35 perl=5.44.0',
  'gdb=18.1',
  'util-linux=2.42.2',
].map((group) => group.split(' '));

/** What each command prints, if the PATH leads to the wanted program. */
const versions = {
  'addr2line --version': '2.46.1',
  'apt-get --version': 'apt 3.0.',
  'cc --version': '16.2.0',
  'cp --version': '9.11',
  'dpkg-query --show libc6': '2.41-',
  'dpkg-query --show libfaketime': '0.9.10+2024',
  'dpkg-query --show zookeeper': '3.9.',
  'etcd --version': '3.5.',
  'gdb --version': '18.1',
  'git --version': '2.56.0',
  'go version': '1.26.3',
  'javac -version': '25.0.2',
  'mkfs.ext4 -V': '1.47.2',
  'nats-server --version': 'v2.10.',
  'perl --version': '5.44.0',
  'python3 --version': '3.15.1',
  'redis-server --version': '8.8.0',
  'tshark --version': '4.4.',
  'unshare --version': '2.42.2',
};

const longTests = [
  'cli/search/debugging.long',
  'cli/stacks.long',
  'harness/cluster/injectors/clock/clocks-of-processes.long',
  'harness/cluster/injectors/disk/node-disk.process.long',
  'harness/cluster/simulated/jvm.process.long',
  'harness/cluster/simulated/random-device.process.long',
  'harness/coverage/coverage.process.long',
  'harness/coverage/dwarf-lines.process.long',
  'harness/coverage/go-lines.long',
  'harness/coverage/jvm-lines.process.long',
];

describe('with the newest programs', { tags: ['root', 'simulator', 'disks', 'x64'] }, () => {
  let root: string;
  const prefixes: string[] = [];
  beforeAll(async () => {
    root = await debianRoot('trixie', fromDebian);
    copyFileSync('/etc/hosts', join(root, 'etc/hosts'));
    for (const packages of fromConda) prefixes.push(await condaPrograms(packages));
  });

  function runInside(shell: Shell, command: readonly string[]): Promise<ProgramResult> {
    const home = join(shell.directory, 'home');
    mkdirSync(home, { recursive: true });
    const folders = [projectDirectory, shell.directory, dirname(process.execPath), ...prefixes];
    const programs = prefixes.flatMap((prefix) => [join(prefix, 'bin'), join(prefix, 'sbin')]);
    const variables = [
      `PATH=${[dirname(process.execPath), join(projectDirectory, 'node_modules/.bin'), ...programs, '/usr/sbin:/usr/bin'].join(':')}`,
      `HOME=${home}`,
      `BALLOTPROOF_TEST_COUNTS=${join(shell.directory, 'counts.json')}`,
      `BALLOTPROOF_TEST_JAVA=${prefixes[1]}/bin/java`,
      'CC=cc', // this build of Go names no compiler
      'CI=true',
      'NO_COLOR=1',
    ];
    const env = ['env', '--ignore-environment', '--chdir', projectDirectory, ...variables];
    return shell.run([join(import.meta.dirname, 'testing/in-root.sh'), root, ...folders, '--', ...env, ...command]);
  }

  async function expectPassed(shell: Shell, args: readonly string[], skipped: number): Promise<void> {
    const { status, stdout, stderr } = await runInside(shell, ['vitest', 'run', '--no-file-parallelism', ...args]);
    expect(status, `${stdout}\n${stderr}`).toBe(0);
    expect(JSON.parse(readFileSync(join(shell.directory, 'counts.json'), 'utf8')), stdout).toMatchObject({ skipped });
  }

  test('each program has the version that the manual names', async ({ shell }) => {
    for (const [command, version] of Object.entries(versions)) {
      const { stdout, stderr } = await runInside(shell, command.split(' '));
      expect.soft(stdout + stderr, command).toContain(version);
    }
  });

  // One of these tests opens a page in Chromium, which is not installed there.
  test('coverage, stacks, cores, captures, disks and clocks work', ({ shell }) =>
    expectPassed(shell, ['--config', 'vitest.long.config.ts', ...longTests.map((name) => `${name}.test.ts`)], 1));

  test('the bundled systems repeat in the simulator', ({ shell }) =>
    expectPassed(shell, ['--config', 'vitest.acceptance.config.ts', 'simulated-systems'], 0));
});
