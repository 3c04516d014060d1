import { chmodSync, mkdirSync, readdirSync, realpathSync, truncateSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { planTests } from '#harness/run';
import type { Cluster, Fault, RunContext } from '#interfaces';
import { loadSystem } from '#systems';
import { DockerEnvironment } from '../docker/docker-environment.ts';
import { engineOrThrow } from '../docker/engine.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import { baseImage } from '../docker/system-image.ts';
import { objectsOf } from '../docker/testing/engine-objects.ts';
import { mountedBelow } from '../injectors/disk/node-disk.ts';

const never = new AbortController().signal;
const runId = `service-faults-${process.pid}`;
const folders = '/named /anonymous /of-image /folder';
const inEach = (script: string): string => `for folder in ${folders}; do cd $folder; ${script}; done | xargs`;

afterEach(() => void vi.unstubAllEnvs());

test('Compose services get faults of disks and links, and keep them apart from the host', {
  tags: ['docker', 'compose', 'disks'],
}, async () => {
  const directory = realpathSync(testFolder('ballotproof-service-faults-'));
  {
    await using cluster = await start(directory, { hasOwnDisks: true, hasBadLinks: true, linkDelayMs: 40 });
    expect(await run('a', 'stat -c %u:%a /named /anonymous /of-image | xargs')).toBe('1234:700 1234:700 1234:700');
    expect(await run('a', inEach('cat first'))).toBe('image image image host');
    // The sync of a file would also save the names of earlier ones.
    await run('a', inEach('echo synced >old && sync old .'));
    await run('a', inEach('echo unsynced >new'));
    await during(cluster, { kind: 'power', nodes: ['a', 'b'] });
    expect(await run('a', inEach('cat old new 2>/dev/null'))).toBe('synced synced synced synced');
    expect(await run('b', 'cat /named/first /named/of-job | xargs')).toBe('image job');

    const write = (): Promise<string> => run('c', 'head -c 1M /dev/zero 2>&1 >/named/large; true');
    await run('c', 'touch /named/large');
    await during(cluster, { kind: 'disk', variant: 'full', nodes: ['c'] }, async () =>
      expect(await write()).toContain('No space left'),
    );
    expect(await write()).toBe('');

    // Both ends have got new networks since their first start.
    expect(Number(await run('a', 'perl /server.pl b'))).toBeGreaterThanOrEqual(70);
    const loss = { kind: 'link', variant: 'loss', trouble: { lost: 1 } } as const;
    await during(cluster, { ...loss, links: { b: ['c'] } }, async () => {
      expect(await run('c', 'perl /server.pl b')).toBe('none');
      expect(await run('a', 'perl /server.pl b')).not.toBe('none');
    });
    expect(await run('c', 'perl /server.pl b')).not.toBe('none');
    expect(await run('a', `perl /server.pl ${cluster.addressOf?.('c').client.host}`)).toBe('none');
    const unrouted = await cluster.faults.inject({ ...loss, links: { a: ['c'] } }, never);
    expect(await unrouted.probe(never)).toMatchObject({ isIdle: true });
    await unrouted.heal(never);

    await expectUpgradeAndReplacement(cluster);
  }
  expect(readdirSync(join(directory, 'host'))).toEqual(['first']);
  expect([await objectsOf(runId), await mountedBelow(directory)]).toEqual([[], []]);
});

test('a fault of the disk proves nothing once a service has written to a host folder that is too large for it', {
  tags: ['docker', 'compose', 'disks'],
}, async () => {
  const directory = realpathSync(testFolder('ballotproof-service-faults-'));
  await using cluster = await start(directory, { hasOwnDisks: true }, { isHostFolderLarge: true });
  await run('a', 'echo kept >/named/state; mkdir /folder/__pycache__; echo code >/folder/__pycache__/a.pyc');
  await during(cluster, { kind: 'power', nodes: ['a'] });

  await run('a', 'echo unsynced >/folder/state');
  const faults: readonly Fault[] = [
    { kind: 'power', nodes: ['a'] },
    { kind: 'disk', variant: 'full', nodes: ['a'] },
  ];
  for (const fault of faults) {
    const active = await cluster.faults.inject(fault, never);
    expect(await active.probe(never)).toMatchObject({
      effective: false,
      evidence: 'a writes to the volume /folder, which is not on its disk; add it to "data"',
    });
    await active.heal(never);
  }
});

test('without disks they are upgraded and replaced too, and can get old data back', {
  tags: ['docker', 'compose'],
}, async () => {
  await using cluster = await start(testFolder('ballotproof-service-faults-'), {});
  await expectUpgradeAndReplacement(cluster);

  await run('c', 'echo saved >/named/state');
  const giveBack = await cluster.saveData?.('c');
  await run('c', 'echo later >/named/state');
  await during(cluster, { kind: 'kill', nodes: ['c'] }, giveBack);
  expect(await run('c', 'cat /named/state; stat -c %u /named')).toBe('saved\n1234');
});

async function expectUpgradeAndReplacement(cluster: Cluster): Promise<void> {
  const state = `echo $RELEASE $STATE $(${inEach('cat first old 2>/dev/null')})`;
  await run('a', inEach('rm first; echo kept >old'));
  await during(cluster, { kind: 'upgrade', variant: 'keep', nodes: ['a'] });
  expect(await run('a', state)).toBe('new new kept kept kept kept');
  await during(cluster, { kind: 'replace-member', variant: 'dead', nodes: ['a'] });
  expect(await run('a', state)).toBe('new existing image image image host');
}

/** Injects a fault, which has to prove itself, and heals it after `look`. */
async function during(cluster: Cluster, fault: Fault, look?: () => Promise<void>): Promise<void> {
  const active = await cluster.faults.inject(fault, never);
  const { effective, isIdle = false, evidence } = await active.probe(never);
  expect([effective, isIdle], evidence).toEqual([true, false]);
  await look?.();
  await active.heal(never);
}

async function run(service: string, script: string): Promise<string> {
  const { docker } = await engineOrThrow();
  const label = [`ballotproof.run=${runId}`, `com.docker.compose.service=${service}`];
  const [container] = await docker.listContainers({ filters: { label } });
  return (await runInContainer(docker.getContainer(container?.Id ?? ''), script, {})).trim();
}

async function start(
  directory: string,
  place: Partial<RunContext>,
  { isHostFolderLarge = false }: Readonly<{ isHostFolderLarge?: boolean }> = {},
): Promise<Cluster> {
  const host = join(directory, 'host');
  mkdirSync(host);
  chmodSync(host, 0o777);
  writeFileSync(join(host, 'first'), 'host\n');
  if (isHostFolderLarge) truncateSync(join(host, 'first'), 2 ** 30);
  vi.stubEnv('HOST_FOLDER', host);
  vi.stubEnv('BASE_IMAGE', await baseImage(await engineOrThrow()));
  const tested = await loadSystem(join(import.meta.dirname, 'testing/volumes.yaml'));
  const [planned] = planTests(tested, { environment: 'docker', nemesis: 'upgrade', seed: '1' });
  if (planned === undefined) throw new Error('nothing was planned');
  return new DockerEnvironment().start(planned.system, { runId, directory, seed: 1, ...place }, never);
}
