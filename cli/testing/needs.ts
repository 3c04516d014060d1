import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { execa } from 'execa';
import type { TestTagDefinition } from 'vitest/config';
import { type ArchitectureName, toolFor } from '#simulator/testing';
import {
  findCompose,
  findEngine,
  findFaketimeLibrary,
  isEngine,
  missingDisks,
  missingSupervision,
  missingTracing,
} from '../../harness/cluster/testing/machine-probes.ts';
import { findBrowser } from '../../harness/report/page/testing/find-browser.ts';

/** How to get something that this machine lacks; null: the machine has it. */
type Remedy = string | null;

/**
 * Everything that a test may need besides Node, npm, git and a minimal Debian, as tags of Vitest. A test or a suite states its needs with
 * `{ tags: ['simulator', 'python3'] }`. The tag of a missing need skips its tests, and has the remedy as its description.
 */
export const needs: TestTagDefinition[] = Object.entries(await remedies()).map(([name, remedy]) =>
  remedy === null ? { name } : { name, skip: true, description: remedy },
);

async function remedies(): Promise<Readonly<Record<string, Remedy>>> {
  const [engine, compose] = await Promise.all([findEngine(), findCompose()]);
  const dockerSetup = 'run "npm run docker:setup" as root';
  const corpora = process.env['BALLOTPROOF_CORPORA'];
  return {
    simulator: missingSupervision(),
    tracing: missingTracing('processes'),
    'container-tracing': missingTracing('containers'),
    disks: missingDisks() ?? fromDebian('e2fsprogs mount', 'mkfs.ext4', 'mount'),
    mount: fromDebian('mount', 'mount'),
    root: unless(process.getuid?.() === 0, 'run the tests as root'),
    docker: isEngine(engine) ? null : `${engine.reason}; start Docker, or ${dockerSetup}`,
    compose: unless(compose !== null, `install Docker Compose, or ${dockerSetup}`),
    buildkit: unless(await hasBuildx(), `install the plugin "docker buildx", or ${dockerSetup}`),
    faketime: unless(findFaketimeLibrary() !== null, 'apt-get install libfaketime'),
    chromium: unless(findBrowser() !== null, 'apt-get install chromium'),
    python3: fromDebian('python3', 'python3'),
    openssl: fromDebian('openssl', 'openssl'),
    iproute2: fromDebian('iproute2 iptables', '/usr/sbin/ip', '/usr/sbin/iptables'),
    ps: fromDebian('procps', 'ps'),
    cc: fromDebian('gcc libc6-dev', 'cc', '/usr/include/stdio.h'),
    'c++': fromDebian('g++', 'c++'),
    x64: unless(process.arch === 'x64', 'run the tests on x86-64'),
    'gcc-x64': compilerFor('x64', 'gcc-x86-64-linux-gnu libc6-dev-amd64-cross'),
    'gcc-arm64': compilerFor('arm64', 'gcc-aarch64-linux-gnu libc6-dev-arm64-cross'),
    go: fromDebian('golang-go', 'go'),
    jdk: fromDebian('default-jdk-headless', process.env['BALLOTPROOF_TEST_JAVA'] ?? '/usr/bin/java', 'javac', 'jar'),
    jacoco: fromDebian('libjacoco-java', '/usr/share/java/org.jacoco.core.jar', '/usr/share/java/asm-all.jar'),
    gdb: fromDebian('gdb', 'gdb'),
    tshark: fromDebian('tshark', 'tshark'),
    'git-lfs': fromDebian('git-lfs', 'git-lfs'),
    jq: fromDebian('jq', 'jq'),
    curl: fromDebian('curl', 'curl'),
    etcd: fromDebian('etcd-server', '/usr/bin/etcd'),
    redis: fromDebian('redis-server', 'redis-server'),
    zookeeper: fromDebian('zookeeper', '/usr/share/java/zookeeper.jar'),
    nats: fromDebian('nats-server', '/usr/sbin/nats-server'),
    postgresql: fromDebian(
      'postgresql python3-psycopg2',
      '/usr/bin/pg_ctlcluster',
      '/usr/lib/python3/dist-packages/psycopg2',
    ),
    patroni: fromDebian('patroni python3-etcd postgresql', 'patroni', '/usr/lib/postgresql'),
    actionlint: unless(isInstalled('actionlint'), 'run ".ci/install actionlint" as root'),
    corpora: unless(
      corpora !== undefined && existsSync(join(corpora, 'INDEX.tsv')),
      'set BALLOTPROOF_CORPORA to a folder with histories of other projects, as checker/corpora.test.ts describes',
    ),
  };
}

async function hasBuildx(): Promise<boolean> {
  return !(await execa('docker', ['buildx', 'version'], { timeout: 60_000, reject: false })).failed;
}

function compilerFor(architecture: ArchitectureName, crossPackages: string): Remedy {
  const compiler = toolFor(architecture, 'gcc');
  return architecture === process.arch
    ? fromDebian('gcc libc6-dev', compiler, '/usr/include/linux/types.h')
    : fromDebian(crossPackages, compiler);
}

function fromDebian(packages: string, ...files: readonly string[]): Remedy {
  return unless(files.every(isInstalled), `apt-get install ${packages}`);
}

/** `file` is an absolute path, or the name of a program. */
function isInstalled(file: string): boolean {
  const folders = file.startsWith('/') ? ['/'] : (process.env['PATH'] ?? '').split(delimiter);
  return folders.some((folder) => existsSync(join(folder, file)));
}

function unless(isThere: boolean, remedy: string): Remedy {
  return isThere ? null : remedy;
}
