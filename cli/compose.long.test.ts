import { existsSync, mkdtempSync, readdirSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { waitUntil } from '#foundation';
import { engineOrThrow, unlessRefused } from '../harness/environments/docker/engine.ts';
import { ensureNodeImage } from '../harness/environments/docker/index.ts';
import { removeContainer } from '../harness/environments/docker/remove-cluster.ts';
import { objectsOfDirectory } from '../harness/environments/docker/testing/engine-objects.ts';
import { isDockerAbsent } from '../harness/environments/docker/testing/is-docker-absent.ts';
import { type Started, startBallotproof } from './testing/start-ballotproof.ts';

const folder = join(import.meta.dirname, '../harness/environments/compose/testing');
const definition = join(folder, 'three-nodes.yaml');
const bystanderName = `ballotproof-bystander-${process.pid}`;

let store = '';
let bystander: Docker.Container;

/** The properties that change when a container is restarted, paused, reconfigured or replaced. */
async function stateOf(container: Docker.Container): Promise<unknown> {
  const { Id, State, RestartCount, NetworkSettings, HostConfig } = await container.inspect();
  return { Id, State, RestartCount, NetworkSettings, HostConfig };
}

function start(...args: readonly string[]): Started {
  return startBallotproof(...args, '--store', store);
}

function startRun(...args: readonly string[]): Started {
  return start('run', '--environment', 'docker', '--seed', '7', ...args);
}

/** The engine objects of the run in `store/latest`. */
function owned(): Promise<readonly string[]> {
  return objectsOfDirectory(realpathSync(join(store, 'latest')));
}

async function untilOpsAre(count: number): Promise<void> {
  const history = join(store, 'latest', 'history.jsonl');
  const hasOps = (): boolean => existsSync(history) && readFileSync(history, 'utf8').split('\n').length > count;
  expect(await waitUntil(hasOps, { timeoutMs: 120_000, everyMs: 100 })).toBe(true);
}

describe.skipIf(isDockerAbsent)('the nodes of a Compose file', () => {
  beforeAll(async () => {
    const engine = await engineOrThrow();
    const image = await ensureNodeImage(engine);
    // It has the container name and the port that the Compose file specifies.
    bystander = await engine.docker.createContainer({
      name: bystanderName,
      Image: image,
      Entrypoint: ['sleep', '10000'],
      Cmd: [],
      ExposedPorts: { '80/tcp': {} },
      HostConfig: { PortBindings: { '80/tcp': [{ HostIp: '', HostPort: '' }] } },
    });
    await bystander.start();
    const { NetworkSettings } = await bystander.inspect();
    process.env['NODE_IMAGE'] = image;
    process.env['BYSTANDER'] = bystanderName;
    process.env['TAKEN_PORT'] = NetworkSettings.Ports['80/tcp']?.[0]?.HostPort;
  });
  afterAll(async () => {
    for (const variable of ['NODE_IMAGE', 'BYSTANDER', 'TAKEN_PORT']) Reflect.deleteProperty(process.env, variable);
    await removeContainer((await engineOrThrow()).docker, bystanderName);
  });
  beforeEach(() => {
    store = mkdtempSync(join(tmpdir(), 'ballotproof-compose-'));
  });
  afterEach(() => {
    vi.unstubAllEnvs();
    rmSync(store, { recursive: true, force: true });
  });

  test('are tested without changing the file, other containers or folders, and leave nothing behind', async () => {
    const before = await stateOf(bystander);
    const time = ['--time-limit', '15', '--nemesis-interval', '5'];
    const { status, stdout } = await startRun('--system', definition, ...time, '--json').ended;
    const results = JSON.parse(stdout) as { verdict: string; evidence: string[]; findings: unknown };
    expect([status, results.verdict], JSON.stringify(results.findings)).toEqual([0, 'valid']);
    expect(readFileSync(join(store, 'latest/history.jsonl'), 'utf8')).toContain('"node1"');
    expect(readFileSync(join(store, 'latest/nodes/node2/node.log'), 'utf8')).toContain('node2 listens on 8002');
    expect(await owned()).toEqual([]);
    expect(await stateOf(bystander)).toEqual(before);
  });

  test('may have a profile, an override file, a build, quoted values, two networks, a gateway and replicas beside them', async () => {
    const faults = ['--nemesis', 'partition,kill', '--time-limit', '12', '--nemesis-interval', '3'];
    const { status, stdout, stderr } = await startRun('--system', join(folder, 'shop.yaml'), ...faults).ended;
    const recorded = join(store, 'latest/images.json');
    expect(existsSync(recorded), stderr).toBe(true);
    const images = JSON.parse(readFileSync(recorded, 'utf8')) as Record<string, string>;
    const built = (await engineOrThrow()).docker.getImage(images['one'] ?? '');
    await unlessRefused([404, 409], () => built.remove());
    expect(status, stdout + stderr).toBe(0);
    expect(Object.keys(images)).toEqual(['one', 'three', 'two']);
    expect(await owned()).toEqual([]);
  });

  test('that crash are reported with the line of the panic, and without secrets', async () => {
    const secret = 'Zq7/kX9$w+Lm4=Tb8';
    vi.stubEnv('SHOP_TOKEN', secret);
    const script =
      'const t = process.env.SHOP_TOKEN; console.log("panic:", t, encodeURIComponent(t), btoa(t), "\\n at frame".repeat(20)); process.exit(2)';
    const crash = {
      image: '${NODE_IMAGE}',
      entrypoint: ['node', '-e', script],
      environment: { SHOP_TOKEN: '${SHOP_TOKEN}' },
    };
    const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
    const file = join(store, 'crash.yaml');
    writeFileSync(file, JSON.stringify({ compose: 'c.yml', port: 80, secrets: ['SHOP_TOKEN'], register }));
    writeFileSync(join(store, 'c.yml'), JSON.stringify({ services: { crash } }));
    const { status, stdout, stderr } = await startRun('--system', file, '--nemesis', 'none').ended;
    expect([status, stderr]).toEqual([254, expect.stringContaining('panic: [SHOP_TOKEN]')]);
    const stored = readdirSync(store, { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8'));
    for (const form of [secret, encodeURIComponent(secret), btoa(secret)]) {
      expect([stdout, stderr, ...stored].join('\n')).not.toContain(form.slice(0, 8));
    }
  });

  test('that never become ready are reported in one line, and leave nothing behind', async () => {
    const file = join(store, 'idle.yaml');
    const lines = [`compose: ${join(folder, 'docker-compose.yml')}`, 'services: [idle]', 'port: 80', 'startSeconds: 2'];
    const register = /^register:[^]*/m.exec(readFileSync(definition, 'utf8'))?.[0];
    writeFileSync(file, [...lines, register].join('\n'));
    const { status, stderr } = await startRun('--system', file, '--nemesis', 'none').ended;
    expect([status, stderr.trim().split('\n').at(-1)]).toEqual([
      254,
      expect.stringMatching(/^idle: idle was not ready within 2 s \(.*\)\. Check "port" and "ready"/),
    ]);
    expect(await owned()).toEqual([]);
  });

  test('leave nothing behind after an interrupt', async () => {
    const { child, ended } = startRun('--system', definition);
    await untilOpsAre(50);
    child.kill('SIGINT');
    expect((await ended).status).toBe(2);
    expect(await owned()).toEqual([]);
  });

  test('leave nothing behind after "clean" if the controller was killed', async () => {
    const { child, ended } = startRun('--system', definition);
    await untilOpsAre(50);
    child.kill('SIGKILL');
    await ended;
    // Four services, three filters, a network, a volume and the copy of a folder.
    expect(await owned()).toHaveLength(10);
    const cleaned = await start('clean').ended;
    // Any other run on this machine may remove them first, so only the result counts.
    expect([cleaned.status, await owned()], cleaned.stdout).toEqual([0, []]);
  });
});
