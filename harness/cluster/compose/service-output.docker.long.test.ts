import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { containerOutput } from '../docker/container-output.ts';
import { DockerEnvironment } from '../docker/docker-environment.ts';
import { engineOrThrow } from '../docker/engine.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import { baseImage } from '../docker/system-image.ts';

const never = new AbortController().signal;
const runId = `service-output-${process.pid}`;

/** Starts services that each run a script. Those in `nodes` are ready at once. */
async function start(nodes: readonly string[], scripts: Readonly<Record<string, object>>): Promise<Cluster> {
  const directory = testFolder('service-output-');
  const shared = { image: await baseImage(await engineOrThrow()), entrypoint: ['sh', '-c'], init: true };
  const services = Object.fromEntries(Object.entries(scripts).map(([name, own]) => [name, { ...shared, ...own }]));
  writeFileSync(join(directory, 'c.yaml'), JSON.stringify({ services }));
  const register = { read: 'GET /{key}', write: 'PUT /{key} {value}' };
  writeFileSync(
    join(directory, 'shop.yaml'),
    JSON.stringify({ compose: 'c.yaml', services: nodes, port: 80, register }),
  );
  const { name, definition } = await loadDefinition(join(directory, 'shop.yaml'));
  const system = definedSystem({
    name,
    definition,
    settings: {},
    ...equalNodes(nodes),
    workload: 'register',
    image: null,
  });
  const ready = { ...system, isReady: async () => true, prepare: async () => {} };
  return new DockerEnvironment().start(ready, { runId, directory, seed: 1 }, never);
}

describe('a Compose service', { tags: ['docker', 'compose'] }, () => {
  test('keeps the first line of a long log, also with a terminal', async () => {
    const printing = (lines: number) => [`echo first; seq ${lines}; echo last; exec sleep 600`];
    await using cluster = await start(['a', 'b'], {
      a: { command: printing(200_001) },
      b: { command: printing(3), tty: true },
    });
    for (const node of cluster.nodes) await expect.poll(() => cluster.logTail?.(node)).toContain('last');
    const logs = (await cluster.collect(never)).map(({ log }) =>
      readFileSync(log ?? '', 'utf8')
        .trim()
        .split(/\s+/),
    );
    expect(logs.map((lines) => [lines[0], lines.length])).toEqual([
      ['first', 200_003],
      ['first', 5],
    ]);
  });

  test('that is no node is reported when it crashes, but not for an exit that its policy allows', async () => {
    const script = 'trap "exit 1" USR1; trap "echo last words; exit 134" USR2; echo up; while sleep 0.1; do :; done';
    await using cluster = await start(['a'], {
      a: { command: ['exec sleep 600'] },
      worker: { command: [script], restart: 'always', labels: { 'ballotproof.test': runId } },
    });
    const { docker } = await engineOrThrow();
    const [listed] = await docker.listContainers({ filters: { label: [`ballotproof.test=${runId}`] } });
    const worker = docker.getContainer(listed?.Id ?? '');
    for (const [lives, signal] of ['USR1', 'USR2'].entries()) {
      await expect.poll(() => containerOutput(worker, {})).toBe('up\n'.repeat(lives + 1));
      await runInContainer(worker, `kill -s ${signal} 1`, {}).catch(() => undefined); // it ends with the container
    }
    await expect
      .poll(() => cluster.unexpectedExits())
      .toMatchObject([{ node: 'worker', exit: { code: 134 }, logTail: expect.stringContaining('last words') }]);
  });
});
