import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import type { RunResults } from '#harness/report';
import { type Ended, startBallotproof } from '../../cli/testing/start-ballotproof.ts';

const folder = mkdtempSync(join(tmpdir(), 'ballotproof-as-in-docker-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());
cpSync(join(import.meta.dirname, '../../examples/systems/my-kv'), join(folder, 'my-kv'), { recursive: true });

const build = { context: './my-kv', args: { BASE: 'ballotproof-base:bookworm' } };
const shell = (script: string, more: object = {}): object => ({
  build,
  command: ['sh', '-c', script.replaceAll('$', '$$$$')],
  stop_grace_period: '3s',
  ...more,
});
const awaiting = (signal: string, action = 'exit'): string =>
  `trap "echo got ${signal}; ${action}" ${signal}; while :; do sleep 999 & wait; done`;

/** The first check takes too long, the second fails, and the third passes. */
const check = `echo check after $(($(date +%s%3N) - $(cat /tmp/began))) >>/tmp/checks
  case $(wc -l </tmp/checks) in 1) sleep 3;; 2) exit 1;; esac`;
const slow = (health: object): object =>
  shell(`date +%s%3N >/tmp/began; : >>/tmp/checks; exec tail -n 0 -f /tmp/checks`, {
    init: true,
    healthcheck: { test: check.replaceAll('$', '$$$$'), interval: '2s', timeout: '1s', ...health },
  });
const store = shell('exec python3 /server.py store 80 store:80 /state', {
  init: true,
  volumes: ['/state'],
  depends_on: { slow: { condition: 'service_healthy' } },
});

function run(environment: string, others: object, nemesis = 'none'): Promise<Ended> {
  const roles = Object.fromEntries(Object.keys(others).map((name) => [name, {}]));
  const definition = {
    compose: './services.yaml',
    roles: { store: { clients: true, port: 80 }, ...roles },
    register: { read: 'GET /kv/{key}', write: 'PUT /kv/{key} {value}' },
  };
  writeFileSync(join(folder, 'kv.yaml'), JSON.stringify(definition));
  writeFileSync(
    join(folder, 'services.yaml'),
    JSON.stringify({ services: { store, ...others }, networks: { second: {} } }),
  );
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  const words = `run register --environment ${environment} --nemesis ${nemesis} --time-limit 2 --nemesis-interval 1 --rate 10 --seed 1 --json`;
  const files = ['--system', join(folder, 'kv.yaml'), '--store', join(folder, 'store')];
  return startBallotproof(...words.split(' '), ...files).ended;
}

const logOf = (service: string): string =>
  readFileSync(join(folder, 'store/latest/nodes', service, 'node.log'), 'utf8');

describe.each(['sim', 'docker'])(
  'a Compose file in %s',
  { tags: ['simulator', 'docker', 'compose'] },
  (environment) => {
    test('waits for a health check, and is stopped through its main processes', async () => {
      const wrapper = `sh -c '${awaiting('TERM')}'; true`;
      const services = {
        slow: slow({ retries: 3 }),
        deaf: shell('exec sleep 999'),
        handler: shell(awaiting('USR1'), { stop_signal: 'SIGUSR1' }),
        // As Node does.
        raiser: shell(awaiting('TERM', 'trap - TERM; kill $$')),
        wrapper: shell(wrapper),
        inited: shell(wrapper, { init: true }),
      };
      const { stdout, stderr } = await run(environment, services, 'stop@all');
      expect(stdout, stderr).not.toBe('');
      const { findings, facts } = JSON.parse(stdout) as RunResults;
      expect(facts.unexpectedExits).toEqual([]);
      expect(findings.map(({ sentence }) => sentence)).toContainEqual(
        expect.stringMatching(
          /^deaf, raiser, wrapper ignored SIGTERM, or needed more than 3 s to end, and were killed/,
        ),
      );
      const firstLines = ['handler', 'raiser', 'wrapper', 'inited'].map((name) => logOf(name).split('\n')[0]);
      expect(firstLines).toEqual(['got USR1', 'got TERM', '', '']);
      // A real machine may be late, also with the first note of the time.
      const [first = 0, second = 0, third = 0] = logOf('slow').match(/\d+/g)?.map(Number) ?? [];
      expect([first > 1000, second - first > 2500, third - second > 1500], logOf('slow')).toEqual([true, true, true]);
    });

    test('shares nested host folders, leaves them unchanged, and keeps only volumes in a new container', async () => {
      const host = join(folder, environment);
      for (const name of ['used/pages', 'other']) mkdirSync(join(host, name), { recursive: true });
      writeFileSync(join(host, 'used/pages/old'), 'old\n');
      const before = readdirSync(host, { recursive: true });
      const reader = (source: string, file: string): object =>
        shell(`until [ -s /in/${file} ]; do sleep 0.3; done; head -n 1 /in/${file}; exec sleep 999`, {
          init: true,
          volumes: [`${host}/${source}:/in:ro`],
        });
      const files = '/pages/sub/new /fresh/new /anonymous/new /new';
      const script = `mkdir -p /pages/sub; echo new | tee -a ${files} >/dev/null; echo $(cat /pages/old; grep -ch new ${files})`;
      const readers = {
        same: reader('used/pages', 'sub/new'),
        inner: reader('used/pages/sub', 'new'),
        outer: reader('used', 'pages/sub/new'),
        around: reader('other', 'fresh/new'),
      };
      const writer = shell(`${script}; getent hosts $(uname -n) >/dev/null && exec sleep 999`, {
        init: true,
        volumes: [`${host}/used/pages:/pages`, `${host}/other/fresh:/fresh`, '/anonymous'],
        networks: ['default', 'second'],
      });
      const idle = shell('exec sleep 999', { init: true, volumes: ['/unused'] });
      const ready = shell('exec sleep 999', { init: true, healthcheck: { test: 'true', interval: '2s' } });
      const { stdout, stderr } = await run(environment, { slow: ready, writer, idle, ...readers }, 'recreate');
      expect(stdout, stderr).toContain('idle wrote nothing to the volume at /unused');
      expect(stdout).not.toContain('writer wrote nothing');
      expect(logOf('writer')).toBe('old 1 1 1 1\nold 2 2 2 1\nold 3 3 3 1\n');
      expect(Object.keys(readers).map(logOf)).toEqual(['new\n', 'new\n', 'new\n', 'new\n']);
      expect(readdirSync(host, { recursive: true })).toEqual(before);
      const stored = readdirSync(join(folder, 'store/latest/nodes'), { recursive: true, encoding: 'utf8' });
      expect(stored.filter((path) => path.endsWith('/old'))).toEqual([]);
    });

    test('is refused if a service that another needs is unhealthy', async () => {
      const { status, stderr } = await run(environment, { slow: slow({ retries: 2 }) });
      expect([status, stderr.trimEnd().split('\n').at(-1)]).toEqual([
        254,
        expect.stringMatching(/the service slow, on which another depends, is unhealthy/),
      ]);
    });
  },
);

describe('a simulated health check', { tags: ['simulator', 'docker', 'compose'] }, () => {
  test('may fail during its start period, in which it has another interval', async () => {
    const { status, stderr } = await run('sim', { slow: slow({ retries: 1, start_period: '1m' }) });
    expect(status, stderr).toBe(0);
    expect(logOf('slow')).toMatch(/^check after 50\d\d\ncheck after 110\d\d\ncheck after 160\d\d\n$/);
  });

  test('does not wait for a long interval if that takes many system calls', async () => {
    const script = [
      'import os, time',
      'began = time.time()',
      'while not os.path.exists("/tmp/checked"): time.sleep(0.001)',
      'print(round(time.time() - began), flush=True)',
      'time.sleep(999)',
    ];
    const healthcheck = { test: 'touch /tmp/checked', interval: '10m' };
    const busy = { build, command: ['python3', '-c', script.join('\n')], healthcheck };
    const { status, stderr } = await run('sim', { slow: busy });
    expect([status, logOf('slow')], stderr).toEqual([0, '20\n']);
  });
});
