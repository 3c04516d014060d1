import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { roleRules } from '#harness/cluster/testing';
import { useCluster } from './kubernetes-cluster.ts';

// Ballotproof needs only its Role, touches only its own objects, and leaves nothing.

const cluster = useCluster();
const folder = mkdtempSync(join(tmpdir(), 'ballotproof-guest-'));
afterAll(() => rmSync(folder, { recursive: true }));
const role = join(import.meta.dirname, '../../examples/ci/kubernetes-role.yaml');
const run = (namespace: string, options: string): string =>
  `run register --system etcd --environment kubernetes --namespace ${namespace} --store ${folder} --rate 50 ${options}`;
const briefly = '--nemesis kill --nemesis-interval 8 --time-limit 8';
const patiently = { timeout: 90_000, interval: 1000 };

/** A kubeconfig of the service account of the documented Role. */
async function accountIn(namespace: string): Promise<string> {
  await cluster.kubectl(`apply --namespace ${namespace} --filename ${role}`);
  const token = await cluster.kubectl(`create token ballotproof --namespace ${namespace}`);
  const path = join(folder, namespace);
  writeFileSync(
    path,
    readFileSync(join(cluster.state, 'kubeconfig'), 'utf8').replace(/"token": "\w+"/, `"token": "${token}"`),
  );
  return path;
}

async function objectsIn(namespace: string): Promise<readonly string[]> {
  return (await cluster.kubectl(`get jobs,pods --namespace ${namespace} --output name`)).split('\n').filter(Boolean);
}

test('the documented Role is enough, and each missing right is named', async () => {
  const namespace = await cluster.namespace();
  const kubeconfig = await accountIn(namespace);
  const { exitCode, all } = await cluster.ballotproof(run(namespace, briefly), { kubeconfig });
  expect(all).toMatch(new RegExp(`^Kubernetes: context test, namespace ${namespace}\n[^]*^VALID`, 'm'));
  expect([exitCode, await objectsIn(namespace)]).toEqual([0, []]);

  for (const lessened of roleRules) {
    for (const verb of lessened.verbs) {
      const rules = roleRules.map((rule) => ({
        ...rule,
        verbs: rule.verbs.filter((one) => rule !== lessened || one !== verb),
      }));
      await cluster.kubectl(
        `patch role ballotproof --namespace ${namespace} --type merge --patch ${JSON.stringify({ rules })}`,
      );
      const refused = await cluster.ballotproof(run(namespace, briefly), { kubeconfig });
      expect(refused.stderr.split('\n').slice(1)).toEqual([
        expect.stringContaining(`may not ${verb} ${lessened.resources[0]} in`),
      ]);
      expect(refused.exitCode).toBe(254);
    }
  }
}, 900_000);

test('a pod security level refuses what it has to, and is named', async () => {
  const namespace = await cluster.namespace();
  const enforce = (level: string): Promise<string> =>
    cluster.kubectl(`label --overwrite namespace ${namespace} pod-security.kubernetes.io/enforce=${level}`);
  await enforce('restricted');
  expect(await cluster.ballotproof(`doctor --namespace ${namespace}`)).toMatchObject({
    exitCode: 254,
    stderr: expect.stringContaining('security level "restricted"'),
  });
  await enforce('baseline');
  const { stdout } = await cluster.ballotproof(`doctor --namespace ${namespace}`);
  expect(stdout.replaceAll(/\n +/g, ' ')).toMatch(/^partitions +absent .*level "baseline"/m);
  expect(await cluster.ballotproof(run(namespace, '--nemesis partition'))).toMatchObject({
    exitCode: 254,
    stderr: expect.stringContaining('security level "baseline"'),
  });
  expect((await cluster.ballotproof(run(namespace, briefly))).all).toMatch(/^VALID/m);
}, 900_000);

test('after SIGKILL of the command the cluster removes its objects within 90 seconds, and no others', async () => {
  const namespace = await cluster.namespace();
  await cluster.kubectl(
    `run bystander --namespace ${namespace} --image local.invalid/pause:1 --image-pull-policy Never`,
  );
  await cluster.ballotproof(run(namespace, '--nemesis none --time-limit 1')); // loads the images
  const command = cluster.startBallotproof(run(namespace, '--time-limit 10m'));
  await expect.poll(() => objectsIn(namespace), patiently).toHaveLength(6); // the Job, its pod, three nodes and the bystander
  const policies = (): Promise<string> => cluster.kubectl(`get networkpolicies --namespace ${namespace} --output name`);
  expect((await policies()).split('\n')).toHaveLength(2);
  command.kill('SIGKILL');
  await expect.poll(() => objectsIn(namespace), patiently).toEqual(['pod/bystander']);
  await expect.poll(policies, patiently).toBe('');
  expect(await cluster.kubectl(`get pod bystander --namespace ${namespace} --no-headers`)).toMatch(
    / 1\/1 +Running +0 /,
  );
}, 900_000);

test('the loss of the controller is unknown', async () => {
  const namespace = await cluster.namespace();
  await cluster.ballotproof(run(namespace, '--nemesis none --time-limit 1'));
  const command = cluster.startBallotproof(run(namespace, '--time-limit 10m'));
  await expect.poll(() => objectsIn(namespace), patiently).toHaveLength(5);
  await cluster.kubectl(`delete pod --namespace ${namespace} --selector batch.kubernetes.io/job-name`);
  expect(await command).toMatchObject({
    exitCode: 2,
    all: expect.stringMatching(/^UNKNOWN: the controller did not finish/m),
  });
  expect(await objectsIn(namespace)).toEqual([]);
}, 900_000);

test('a run that has failed before the loss of the controller is in the store, and counts', async () => {
  const namespace = await cluster.namespace();
  await cluster.ballotproof(run(namespace, '--nemesis none --time-limit 1'));
  const stale = '--set reads=serializable --nemesis partition --nemesis-interval 10 --time-limit 10 --test-count 50';
  const command = cluster.startBallotproof(run(namespace, stale));
  let printed = '';
  command.stdout?.on('data', (chunk: Buffer) => (printed += String(chunk)));
  await expect.poll(() => printed, { ...patiently, timeout: 600_000 }).toMatch(/^INVALID/m);
  await cluster.kubectl(`delete pod --namespace ${namespace} --selector batch.kubernetes.io/job-name`);
  expect(await command).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('a run had failed before') });
  expect((await cluster.startBallotproof(`check ${folder}/latest`)).exitCode).toBe(1);
}, 900_000);
