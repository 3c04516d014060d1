import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, describe, expect, test, vi } from 'vitest';
import type { RunResults } from '#harness/report';
import { type Ended, startBallotproof } from '../../cli/testing/start-ballotproof.ts';

const folder = mkdtempSync(join(tmpdir(), 'ballotproof-simulated-images-'));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());
cpSync(join(import.meta.dirname, '../../examples/systems/my-kv'), join(folder, 'my-kv'), { recursive: true });
writeFileSync(
  join(folder, 'kv.yaml'),
  'compose: ./services.yaml\nservices: [first, second]\nport: 80\nregister: { read: "GET /kv/{key}", write: "PUT /kv/{key} {value}" }',
);

const build = { context: './my-kv', args: { BASE: 'ballotproof-base:bookworm' } };
const serve = (name: string): string => `exec python3 /server.py ${name} 80 head:80 /state`;
const services = {
  job: {
    build,
    command: ['sh', '-c', 'sleep 3; echo prepared >/shared/note; touch /source/written'],
    volumes: ['shared:/shared', './my-kv:/source'],
  },
  first: {
    build,
    container_name: 'head',
    user: 'nobody',
    command: ['sh', '-c', `id -un; cat /shared/note; sleep 2; ${serve('head')}`],
    volumes: ['shared:/shared:ro', 'one:/state'],
    healthcheck: { test: ['CMD', 'bash', '-c', ': </dev/tcp/127.0.0.1/80'], interval: '1s', retries: 9 },
    depends_on: { job: { condition: 'service_completed_successfully' } },
  },
  second: {
    build,
    restart: 'on-failure',
    command: [
      'bash',
      '-c',
      `: </dev/tcp/head/80 && echo reached; [ -e /tried ] || { touch /tried; exit 3; }; ${serve('second')}`,
    ],
    volumes: ['two:/state'],
    depends_on: { first: { condition: 'service_healthy' } },
  },
};

function simulate(changed: object, ...options: readonly string[]): Promise<Ended> {
  writeFileSync(
    join(folder, 'services.yaml'),
    JSON.stringify({ services: { ...services, ...changed }, volumes: { shared: {}, one: {}, two: {}, blank: {} } }),
  );
  vi.stubEnv('XDG_CACHE_HOME', join(folder, 'cache'));
  const words = 'run register --environment sim --time-limit 2 --nemesis-interval 1 --rate 30 --seed 1 --json'.split(
    ' ',
  );
  return startBallotproof(...words, ...options, '--system', join(folder, 'kv.yaml'), '--store', join(folder, 'store'))
    .ended;
}

const logOf = (service: string): string =>
  readFileSync(join(folder, 'store/latest/nodes', service, 'node.log'), 'utf8');

describe('a simulated Compose file', { tags: ['simulator', 'docker', 'compose'] }, () => {
  test('starts its services in order, keeps volumes over power failures, and repeats without an engine', async () => {
    const first = await simulate({}, '--nemesis', 'power@all');
    expect(first.status, first.stderr).toBe(0);
    expect(logOf('first')).toMatch(/^nobody\nprepared\nhead listens on 80\n/);
    expect(logOf('second')).toMatch(/^reached\nreached\nsecond listens on 80\n/);
    expect(readFileSync(join(folder, 'store/latest/nodes/first/data/0/data.log'), 'utf8')).not.toBe('');
    expect(existsSync(join(folder, 'my-kv/written'))).toBe(false);

    vi.stubEnv('DOCKER_HOST', `unix://${folder}/no-engine`);
    const again = await simulate({}, '--nemesis', 'power@all');
    const hashOf = ({ stdout }: Ended): string | undefined => (JSON.parse(stdout) as RunResults).facts.simulation?.hash;
    expect(hashOf(again), again.stderr).toBe(hashOf(first) ?? 'a hash');
  });

  test('loses what a node has not synced to its volume, which a job has too', async () => {
    const unsynced = `sed s/os.fsync/id/ /server.py >/tmp/server.py; ${serve('head').replace('/server', '/tmp/server')}`;
    const { status, stderr } = await simulate(
      {
        first: { ...services.first, command: ['sh', '-c', unsynced] },
        job: { ...services.job, volumes: [...services.job.volumes, 'one:/state'] },
      },
      '--nemesis',
      'power@all',
    );
    expect(status, stderr).toBe(1);
  });

  test('has an open input, published ports at host-gateway, health checks that nobody waits for, and volumes of the image', async () => {
    const script = [
      ': </dev/tcp/machine/8001 && echo published',
      'read -t 1; echo input $?',
      'ls -d /etc/apt/apt.conf.d/* | head -1; ls /etc/default',
      'until [ -e /checked ]; do sleep 1; done',
      serve('second'),
    ];
    const second = {
      ...services.second,
      command: ['bash', '-c', script.join('; ').replaceAll('$', '$$$$')],
      stdin_open: true,
      extra_hosts: ['machine:host-gateway'],
      healthcheck: { test: ['CMD', 'touch', '/checked'], interval: '2s' },
      volumes: ['two:/state', './my-kv:/etc/apt', '/etc/apt/apt.conf.d', 'blank:/etc/default:nocopy'],
      ulimits: { nofile: 999 },
    };
    const { status, stderr } = await simulate(
      { first: { ...services.first, ports: ['8001:80'] }, second },
      '--nemesis',
      'none',
    );
    expect([status, stderr]).toEqual([0, expect.stringContaining('the simulator ignores ulimits (second).')]);
    expect(logOf('second')).toMatch(/^published\ninput 142\n\/etc\/apt\/apt.conf.d\/\S+\nsecond listens/);
  });

  test('names a job that fails', async () => {
    const { status, stderr } = await simulate({ job: { build, command: ['no-such-program'] } }, '--nemesis', 'none');
    expect([status, stderr.trimEnd().split('\n').at(-1)]).toEqual([
      254,
      expect.stringMatching(
        /^the service job, on which another depends, exited with status 127. .* no-such-program is not in PATH/,
      ),
    ]);
  });
});
