import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';
import { startBallotproof } from '../../cli/testing/start-ballotproof.ts';

const password = 'open-5e8a-sesame';
const login = '--requirepass $$(cat /run/secrets/login) --masterauth $$(cat /run/secrets/login)';

/** A primary and a replica, each with a port of its own. */
function redis(options: string, more: object = {}): object {
  const service = (own: string): object => ({
    build: { context: '.', network: 'host' },
    secrets: ['login'],
    volumes: ['/data'],
    command: ['sh', '-c', `exec redis-server --dir /data --appendonly yes ${login} ${own} ${options}`],
    ...more,
  });
  return { copy: service('--port 7001 --replicaof main 7000'), main: service('--port 7000') };
}

test.for<readonly [string, object, RegExp]>([
  ['a synced log', redis('--appendfsync always'), /run 1: valid/],
  ['the default of one sync a second', redis(''), /run 1: valid.*power failures, because Redis/s],
  ['no sync', redis('--appendfsync no'), /^INVALID: Lost write/m],
  ['data in memory', redis('', { volumes: [], tmpfs: ['/data'] }), /^INVALID: Lost write/m],
  ['data beside the volume', redis('--dir /opt'), /^INVALID: Lost write/m],
])(
  'the first run of a hunt judges Redis with %s',
  { tags: ['docker', 'simulator', 'compose'] },
  async ([, services, answer]) => {
    using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-spoken-'));
    const inFolder = (name: string): string => join(folder.path, name);
    const install = 'apt-get update && apt-get install -y --no-install-recommends redis-server';
    writeFileSync(inFolder('Dockerfile'), `FROM ${await baseImage(await engineOrThrow())}\nRUN ${install}\n`);
    writeFileSync(inFolder('.dockerignore'), '*\n');
    writeFileSync(inFolder('login.txt'), password);
    writeFileSync(inFolder('compose.yaml'), JSON.stringify({ services, secrets: { login: { file: './login.txt' } } }));
    writeFileSync(inFolder('db.yaml'), 'compose: ./compose.yaml\nspeaks: redis\n');
    const hunt = 'hunt --environment sim --workers 1 --seed 1 --seeds 1 --time-limit 10m --no-explain'.split(' ');
    const { stdout, stderr } = await startBallotproof(
      ...hunt,
      '--system',
      inFolder('db.yaml'),
      '--store',
      inFolder('store'),
    ).ended;
    expect(`${stderr}${stdout}`).toMatch(answer);
    const runs = Array.from(stdout.matchAll(/^Files: (.*)/gm), ([, run = '']) =>
      readFileSync(join(run, 'plan.json'), 'utf8'),
    );
    expect([stdout, stderr, ...runs].join()).not.toContain(password);
  },
);
