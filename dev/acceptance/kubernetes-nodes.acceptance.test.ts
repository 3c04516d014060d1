import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import type { Judgement } from '#harness/judge';
import { useCluster } from './kubernetes-cluster.ts';
import { namespaceVariable, testPodDrivers } from './testing/pod-drivers.ts';

// Nodes in pods behave like those in Docker, and the loss of a pod is never blamed on the system.

type Results = Pick<Judgement, 'findings' | 'facts'>;

const cluster = useCluster();
const inside = process.env[namespaceVariable];
const patiently = { timeout: 180_000, interval: 200 };

if (inside === undefined) testFromOutside();
else testPodDrivers(cluster, inside);

function expectEffects(screen: string, kinds: readonly string[]): void {
  for (const kind of kinds) expect(unwrapped(screen)).toMatch(new RegExp(`Faults that took effect: .*\\d ${kind}`));
}

function testFromOutside(): void {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-pods-'));
  afterAll(() => rmSync(folder, { recursive: true }));
  const run = (namespace: string, options: string): string =>
    `run register --environment kubernetes --namespace ${namespace} --store ${folder}/${namespace} --rate 50 ${options}`;
  const resultsIn = (namespace: string): Results =>
    JSON.parse(readFileSync(join(folder, namespace, 'latest/results.json'), 'utf8'));
  // Some seeds draw a partition while all nodes are dead, which cannot take effect.
  const faults = '--nemesis partition,kill,pause --nemesis-interval 6 --time-limit 36 --seed 2';

  test('etcd on two hosts is valid under partitions, kills and pauses, and its serializable reads are not', async () => {
    const namespace = await cluster.namespace();
    const { all } = await cluster.ballotproof(run(namespace, `--system etcd ${faults}`));
    expect(all).toMatch(/^VALID/m);
    expect(unwrapped(all)).toMatch(/Hosts: (?=.* on h1)(?=.* on h2)/);
    expectEffects(all, ['partition', 'kill', 'pause']);
    // A node that comes back after a partition starts an election, so the pause of the leader may find none.
    const { windows } = resultsIn(namespace).facts;
    expect(windows.filter(({ outcome }) => outcome !== 'effective' && outcome !== 'no-target')).toEqual([]);
    const stale = await cluster.ballotproof(run(namespace, `--system etcd --set reads=serializable ${faults}`));
    expect(stale).toMatchObject({ exitCode: 1, all: expect.stringMatching(/^INVALID/m) });
  }, 900_000);

  test.each([
    ['clock,link', '--system etcd --link-delay 5'],
    ['partition,kill,link', '--nodes 3'],
  ])(
    'the faults %s take effect with %s',
    async (kinds, options) => {
      const line = `${options} --nemesis ${kinds} --nemesis-interval 6 --time-limit 36`;
      expect((await cluster.ballotproof(run(await cluster.namespace(), line))).all).toMatch(/^VALID/m);
    },
    900_000,
  );

  test('the faults stop, restart and replace-member take effect with etcd', async () => {
    const namespace = await cluster.namespace();
    const options = '--system etcd --nemesis stop,restart,replace-member --nemesis-interval 6 --time-limit 36';
    const { all } = await cluster.ballotproof(run(namespace, options));
    expectEffects(all, ['stop', 'restart', 'replace-member']);
    // This is a true bug of etcd: a member may panic if it is asked for its status just after its removal (etcd-io/etcd#21966).
    const violations = resultsIn(namespace).findings.filter(({ verdict }) => verdict === 'invalid');
    for (const { sentence } of violations) expect(sentence).toContain('failed to find local ID');
    expect(all).toMatch(violations.length === 0 ? /^VALID/m : /^INVALID/m);
  }, 900_000);

  test.each([
    ['deleted', 'delete pod POD --wait=false', 'somebody else deleted'],
    ['deleted by force', 'delete pod POD --force', 'somebody else deleted'],
    ['silent', 'exec POD --container holder -- busybox kill -STOP HOLDER', 'did not answer for 10 s'],
  ])(
    'a run whose pod is %s is unknown, although the system has a bug',
    async (_, line, sentence) => {
      const namespace = await cluster.namespace();
      const kubectl = (words: string): Promise<string> => cluster.kubectl(`--namespace ${namespace} ${words}`);
      const options = '--system etcd --set reads=serializable --nemesis kill --nemesis-interval 2 --time-limit 10m';
      const command = cluster.ballotproof(run(namespace, options));
      const hasKilled = async (): Promise<boolean> => {
        const controller = await kubectl('get pods --selector batch.kubernetes.io/job-name --output name');
        return (await kubectl(`exec ${controller} -- grep -rl nemesis --include history.jsonl ${folder}`)) !== '';
      };
      await expect.poll(hasKilled, patiently).toBe(true);
      const pod = /pod\/(\S+-n2)$/m.exec(await kubectl('get pods --output name'))?.[1] ?? '';
      const holder = await kubectl(`exec ${pod} --container holder -- busybox pidof node`);
      await kubectl(line.replace('POD', pod).replace('HOLDER', holder));
      const { exitCode, all } = await command;
      expect(unwrapped(all)).toMatch(new RegExp(`^UNKNOWN: .*the pod of n2 on host h\\d was lost: .*${sentence}`, 'm'));
      expect([exitCode, await kubectl('get pods --output name')]).toEqual([2, '']);
    },
    300_000,
  );

  test('the drivers keep their contract', async () => {
    const variables = [
      `${namespaceVariable}=${await cluster.namespace()}`,
      `BALLOTPROOF_TEST_CLUSTER=${cluster.state}`,
    ];
    const cwd = join(import.meta.dirname, '../..');
    const vitest = ['node_modules/vitest/vitest.mjs', 'run', '-c', 'vitest.acceptance.config.ts', import.meta.filename];
    // Only a process in the network of the cluster reaches the pods.
    const { exitCode, all } = await cluster.start(['env', ...variables, process.execPath, ...vitest], { cwd });
    expect({ exitCode, all }).toMatchObject({ exitCode: 0 });
  }, 1_800_000);
}
