import { spawn } from 'node:child_process';
import { existsSync, openSync } from 'node:fs';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { $, retry } from 'zx';
import { awaitEngine, engineVersion } from './docker/await-engine.ts';
import { debianKeyring, enginePrograms, machinePackages, offerClient } from './docker/engine-programs.ts';

// Prepares this machine for running nodes in containers, and reports each step. Installs and starts Docker, installs
// Compose, and builds the base of the node image from Debian packages, so that no image registry is needed. Keeps
// everything that is already installed. Needs root, and Debian or Ubuntu; on other systems it prints instructions. Exit
// status: 0 ready, 1 not.

/** For the base image. libfaketime is also used for clock faults on local processes. */
const toolPackages = ['debootstrap', 'debian-archive-keyring', 'libfaketime'];
/** Compose, for clusters in Compose files: a plugin on Ubuntu, a standalone program on Debian. */
const composePackages = ['docker-compose-v2', 'docker-compose'];
const baseImage = 'ballotproof-base:bookworm';
const engineLog = '/var/log/ballotproof-dockerd.log';

try {
  process.exitCode = (await setUp()) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}

async function setUp(): Promise<boolean> {
  const hindrance = await whyNotHere();
  if ((await engineVersion()) === null) {
    if (hindrance !== null) {
      console.error(`${hindrance} Or install Docker (see https://docs.docker.com/engine/install) and start it.`);
      return false;
    }
    await (existsSync('/run/systemd/system') ? startService() : startCurrentEngine());
  }
  say(`Docker ${await engineVersion()} answers.`);
  if (hindrance === null) {
    await install(toolPackages);
    await installCompose();
    await installBuildx();
    await makeBase();
  } else {
    say('The node image will be built on debian:bookworm-slim, which Docker pulls when it is first needed.');
  }
  say('Ready. "npx ballotproof doctor" shows what this machine can do.');
  return true;
}

/** Installs the first package that this system offers, unless Compose is there already. Keeps Docker as it is. */
async function installCompose(): Promise<void> {
  const quietly = $({ nothrow: true, quiet: true });
  if ((await quietly`docker compose version`).ok || (await quietly`docker-compose version`).ok) return;
  for (const name of composePackages) {
    if ((await quietly`apt-cache show ${name}`).ok) return install([name], ['--no-install-recommends']);
  }
}

/** For Dockerfiles with BuildKit syntax. Debian 12 does not offer it. */
async function installBuildx(): Promise<void> {
  const quietly = $({ nothrow: true, quiet: true });
  if ((await quietly`docker buildx version`).ok || !(await quietly`apt-cache show docker-buildx`).ok) return;
  await install(['docker-buildx'], ['--no-install-recommends']);
}

/** The reason why this script cannot install Docker on this machine. null: it can. */
async function whyNotHere(): Promise<string | null> {
  const release = existsSync('/etc/os-release') ? await readFile('/etc/os-release', 'utf8') : '';
  if (!/^ID(_LIKE)?=.*(debian|ubuntu)/m.test(release)) return 'This script installs Docker on Debian and Ubuntu only.';
  return process.getuid?.() === 0 ? null : 'Only root can install Docker: run this again as root.';
}

async function install(packages: readonly string[], flags: readonly string[] = []): Promise<void> {
  const installed = await $({
    nothrow: true,
  })`dpkg-query --show --showformat ${'${Package} ${db:Status-Status}\n'} ${packages}`;
  const missing = packages.filter((name) => !installed.stdout.includes(`${name} installed`));
  if (missing.length === 0) return;
  say(`Installing ${missing.join(', ')} with apt-get ...`);
  const apt = $({ env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } });
  await retry(3, '5s', async () => {
    await apt`apt-get update`;
    await apt`apt-get install --yes ${flags} ${missing}`;
  });
}

/** On a machine with systemd, the engine is the service of its distribution, which gets updates and starts with the machine. */
async function startService(): Promise<void> {
  await install(['docker.io', 'iptables', 'procps']);
  say('Starting Docker with systemctl ...');
  await $`systemctl enable --now docker`;
  await awaitEngine(() => $({ nothrow: true, quiet: true })`journalctl -u docker -n 5`);
}

/** Any other machine, such as that of CI, gets the newest Docker of Debian. It runs in its own session, and so outlives this script. */
async function startCurrentEngine(): Promise<void> {
  await install([...machinePackages, 'debian-archive-keyring']);
  const programs = await enginePrograms('testing');
  await offerClient(programs);
  await $`groupadd --force --system docker`;
  say(`Starting dockerd; it logs to ${engineLog} ...`);
  const hasControlGroups = existsSync('/sys/fs/cgroup/cgroup.controllers') || existsSync('/sys/fs/cgroup/cpu');
  if (!hasControlGroups) {
    await install(['cgroupfs-mount']);
    await $({ nothrow: true, quiet: true })`cgroupfs-mount`;
  }
  const log = openSync(engineLog, 'a');
  const env = { ...process.env, PATH: [programs.bin, process.env['PATH']].join(delimiter) };
  spawn('dockerd', [], { detached: true, stdio: ['ignore', log, log], cwd: '/', env }).unref();
  await awaitEngine(() => $`tail -n 5 ${engineLog}`);
}

/** A minimal Debian image with the programs for holders and clock faults. Root can build it without a registry. */
async function makeBase(): Promise<void> {
  const { ok } = await $({ nothrow: true, quiet: true })`docker image inspect ${baseImage}`;
  if (ok) return say(`The base image ${baseImage} is there.`);
  const directory = await mkdtemp(join(tmpdir(), 'ballotproof-base-'));
  try {
    say(`Building the base image ${baseImage} with debootstrap, about a minute ...`);
    await retry(3, '5s', async () => {
      await rm(directory, { recursive: true, force: true });
      await $`debootstrap --variant=minbase --include=iptables,libfaketime,libatomic1 --keyring=${debianKeyring} bookworm ${directory}`;
    });
    const excluded = [
      './var/cache/apt',
      './var/lib/apt/lists',
      './usr/share/doc',
      './usr/share/locale',
      './usr/share/man',
    ];
    const excludes = excluded.map((path) => `--exclude=${path}/*`);
    await $`tar -C ${directory} ${excludes} -c .`.pipe($`docker import - ${baseImage}`);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}

function say(line: string): void {
  console.log(line);
}
