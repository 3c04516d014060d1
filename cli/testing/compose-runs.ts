import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import type Docker from 'dockerode';
import { afterAll, afterEach, beforeAll, beforeEach, expect, vi } from 'vitest';
import { waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { ensureNodeImage, removeContainer } from '#harness/cluster/testing';
import { objectsOfDirectory } from '../../harness/cluster/docker/testing/engine-objects.ts';
import { type Started, startBallotproof } from './start-ballotproof.ts';

export const folder: string = join(import.meta.dirname, '../../harness/cluster/compose/testing');
export const definition: string = join(folder, 'three-nodes.yaml');
const bystanderName = `ballotproof-bystander-${process.pid}`;

/** The store of the current test. */
export let store = '';
/** A container that no run may touch. */
export let bystander: Docker.Container;

/** The properties that change when a container is restarted, paused, reconfigured or replaced. */
export async function stateOf(container: Docker.Container): Promise<unknown> {
  const { Id, State, RestartCount, NetworkSettings, HostConfig } = await container.inspect();
  return { Id, State, RestartCount, NetworkSettings, HostConfig };
}

export function start(...args: readonly string[]): Started {
  return startBallotproof(...args, '--store', store);
}

export function startRun(...args: readonly string[]): Started {
  return start('run', '--environment', 'docker', '--seed', '7', ...args);
}

/** The engine objects of the run in `store/latest`. */
export function owned(): Promise<readonly string[]> {
  return objectsOfDirectory(realpathSync(join(store, 'latest')));
}

export async function untilOpsAre(count: number): Promise<void> {
  const history = join(store, 'latest', 'history.jsonl');
  const hasOps = (): boolean => existsSync(history) && readFileSync(history, 'utf8').split('\n').length > count;
  expect(await waitUntil(hasOps, { timeoutMs: 120_000, everyMs: 100 })).toBe(true);
}

/** Starts the bystander before the tests of a suite, and gives each test a new store. */
export function useComposeRuns(): void {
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
    store = testFolder('ballotproof-compose-');
  });
  afterEach(() => {
    vi.unstubAllEnvs();
  });
}
