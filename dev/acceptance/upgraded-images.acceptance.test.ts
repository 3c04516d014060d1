import { describe, expect, onTestFinished, test } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { buildImage, systemImage } from '#harness/cluster/testing';
import { kept, run, store, useStores } from '../../cli/testing/container-runs.ts';

useStores();

describe('an upgrade of etcd', { tags: ['docker'] }, () => {
  const upgrade = (image: string): ReturnType<typeof run> =>
    run('etcd', `--set upgrade=${image} --nemesis upgrade@n2 --time-limit 12`);
  const firstImage = async (): Promise<string> => {
    const request = { system: 'etcd', source: { packages: ['etcd-server'] }, store, announce: () => {} };
    const image = await systemImage(await engineOrThrow(), request, new AbortController().signal);
    onTestFinished(() => image[Symbol.asyncDispose]());
    return image.id;
  };

  test('restarts a member with its data, and so does the rollback', async () => {
    const { docker } = await engineOrThrow();
    const tag = `ballotproof-test-upgrade:${process.pid}`;
    const content = Buffer.from(`FROM ${await firstImage()}\nENV RELEASE=next\n`);
    expect(await buildImage(docker, [{ name: 'Dockerfile', content }], { t: tag })).toBeNull();
    onTestFinished(async () => void (await docker.getImage(tag).remove()));
    const { stdout, stderr } = await upgrade(tag);
    expect(stdout, stderr).toContain('Faults that took effect: 1 of 1 (1 upgrade)');
    expect(kept('nodes/n2/node.log').match(/restarting member/g)).toHaveLength(2);
  });

  test('to the same image is inconclusive', async () => {
    const { status, stdout } = await upgrade(await firstImage());
    expect([status, stdout]).toEqual([2, expect.stringContaining('no fault took effect')]);
  });

  test('is rejected without an image', async () => {
    const { status, stderr } = await upgrade('');
    expect([status, stderr]).toEqual([254, expect.stringContaining('--set upgrade=IMAGE')]);
  });
});
