import { cpSync, existsSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { waitUntil } from '#foundation';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { runCommand } from '#harness/nightly';
import { buildNightImages } from './build-night-images.ts';
import { callBallotproof } from './testing/call-ballotproof.ts';

const examples = join(import.meta.dirname, '../examples/systems');
const { signal } = new AbortController();
const options = { tags: ['docker'], timeout: 240_000 };

/** A copy of the example store. `command` replaces its own. */
function storeIn(folder: string, command?: string): string {
  cpSync(join(examples, 'my-kv'), join(folder, 'my-kv'), { recursive: true });
  const text = readFileSync(join(examples, 'my-kv.yaml'), 'utf8');
  const path = join(folder, 'my-kv.yaml');
  writeFileSync(
    path,
    `${text.replace(/^command: .*/m, (own) => command ?? own)}nodes: 2\npromisesRecovery: true\nrecoverySeconds: 20\n`,
  );
  return `run register --system ${path} --environment docker --nemesis none --time-limit 6 --rate 50 --op-timeout 1`;
}

/** Removes the container of n2 when the clients of the run in `store` have done some work. */
async function removeNode(store: string): Promise<void> {
  const { docker } = await engineOrThrow();
  const isRemoved = async (): Promise<boolean> => {
    for (const { Id, Names, Labels } of await docker.listContainers()) {
      const history = join(Labels['ballotproof.directory'] ?? '', 'history.jsonl');
      if (!history.startsWith(`${store}/`) || Names[0]?.endsWith('-n2') !== true) continue;
      if (!existsSync(history) || statSync(history).size < 15_000) return false;
      return docker
        .getContainer(Id)
        .remove({ force: true })
        .then(() => true);
    }
    return false;
  };
  expect(await waitUntil(isRemoved, { timeoutMs: 180_000, everyMs: 200 })).toBe(true);
}

test('a removed container spoils the run of a correct store, also for "check"', options, async () => {
  const store = testFolder('ballotproof-spoiled-');
  const command = storeIn(store);
  const [outcome] = await Promise.all([
    runCommand({ command, store, timeLimitMs: 200_000, signal }),
    removeNode(store),
  ]);
  expect(outcome).toMatchObject({
    verdict: 'unknown',
    spoiledBy: ['a container of the run was removed'],
    shown: { evidence: { complaint: null, doubtId: 'spoiledRun' } },
  });
  const again = await callBallotproof('check', join(store, outcome.directory ?? ''), '--json');
  expect(JSON.parse(again.stdout)).toMatchObject({ verdict: 'unknown', reasonId: 'spoiledRun' });
});

test('a store that drops writes is convicted in a spoiled run', options, async () => {
  const store = testFolder('ballotproof-spoiled-');
  const command = storeIn(store);
  const server = join(store, 'my-kv/server.py');
  const write = 'store(self.command, key, value)';
  // The first writes have to work, or the definition is refused.
  writeFileSync(server, readFileSync(server, 'utf8').replace(write, `log.tell() < 200 and ${write}`));
  const [outcome] = await Promise.all([
    runCommand({ command, store, timeLimitMs: 200_000, signal }),
    removeNode(store),
  ]);
  expect(outcome).toMatchObject({ verdict: 'invalid', spoiledBy: ['a container of the run was removed'] });
});

test('a node that ends during its start is a complaint, and one that is only slow is none', options, async () => {
  const outcomeOf = (line: string): ReturnType<typeof runCommand> => {
    const store = testFolder('ballotproof-spoiled-');
    return runCommand({ command: storeIn(store, line), store, timeLimitMs: 100_000, signal });
  };
  const ended = await outcomeOf('command: exit 3');
  expect(ended.shown?.evidence.complaint).toContain('exited with status 3');
  const slow = await outcomeOf('command: exec sleep 600\nstartSeconds: 1');
  expect(slow.sentence).toContain('was not ready');
  expect([ended.spoiledBy, slow.spoiledBy, slow.shown]).toEqual([undefined, undefined, undefined]);
});

test('a night builds its images first, and goes on after one that fails', options, async () => {
  const [store, other] = [testFolder('ballotproof-images-'), testFolder('ballotproof-images-')];
  const tests = [{ command: storeIn(other) }, { command: storeIn(store) }];
  writeFileSync(join(other, 'my-kv/Dockerfile'), 'ARG BASE\nFROM ${BASE}\nCOPY missing /\n');
  writeFileSync(join(store, 'my-kv/Dockerfile'), `ARG BASE\nFROM \${BASE}\nLABEL ballotproof.test=${store}\n`);
  const lines: string[] = [];
  await buildNightImages(tests, { store, signal, say: (line) => void lines.push(line) });
  const { docker } = await engineOrThrow();
  const images = await docker.listImages({ filters: { label: [`ballotproof.test=${store}`] } });
  for (const { Id } of images) await docker.getImage(Id).remove({ force: true });
  expect(images).toHaveLength(1);
  expect(lines[0]).toContain('preparing the images');
  expect(lines.filter((line) => line.includes('are not ready'))).toEqual([expect.stringContaining(other)]);
});
