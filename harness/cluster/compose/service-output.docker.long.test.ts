import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { definedSystem } from '#definitions';
import { testFolder } from '#foundation/testing';
import type { Cluster } from '#interfaces';
import { equalNodes } from '#nemesis';
import { loadDefinition } from '#systems';
import { containerOutput } from '../docker/container-output.ts';
import { DockerEnvironment } from '../docker/docker-environment.ts';
import { engineOrThrow } from '../docker/engine.ts';
import { FollowedOutput } from '../docker/followed-output.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import { SavedOutput } from '../docker/saved-output.ts';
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
      side: { command: printing(1) },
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
      ['first', 3],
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

test.each([false, true])(
  'a followed log keeps the lines that the engine rotates away, also after a restart; terminal: %s',
  { tags: ['docker'] },
  async (hasTerminal) => {
    const engine = await engineOrThrow();
    const container = await engine.docker.createContainer({
      Image: await baseImage(engine),
      Entrypoint: ['sh', '-c', 'trap "echo; exit" TERM; while sleep 0.05; do :; done'],
      Tty: hasTerminal,
      HostConfig: {
        NetworkMode: 'none',
        LogConfig: { Type: 'json-file', Config: { 'max-size': '1k', 'max-file': '2' } },
      },
    });
    const over = new AbortController();
    onTestFinished(async () => {
      over.abort();
      await container.remove({ force: true });
    });
    const directory = testFolder('followed-output-');
    const log = join(directory, 'node.log');
    const followed = new FollowedOutput(container, { path: join(directory, 'stream'), since: 0, signal: over.signal });
    const output = new SavedOutput(log, {});
    const printed: string[] = [];
    for (const life of ['a', 'b']) {
      await container.start();
      for (let round = 0; round < 3; round += 1) {
        const lines = Array.from({ length: 8 }, (_, place) => `${life}${round}${place}`);
        printed.push(...lines);
        await runInContainer(container, `printf '%s\\n' ${lines.join(' ')} > /proc/1/fd/1`, {});
        const saved = async (): Promise<readonly string[]> =>
          output.save(container, { hasTerminal, followed }).then(() => readFileSync(log, 'utf8').trim().split(/\s+/));
        await expect.poll(saved).toEqual(printed);
      }
      await container.stop();
    }
    expect(await containerOutput(container, {})).not.toContain('a00');
  },
);
