import { describe, expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '#harness/cluster';
import { buildImage, systemImage } from '#harness/cluster/testing';
import { callBallotproof } from './testing/call-ballotproof.ts';

function temporaryStore(): string {
  const store = testFolder('ballotproof-versions-');
  return store;
}

function run(store: string, ...options: readonly string[]): ReturnType<typeof callBallotproof> {
  const short = '--environment docker --nodes 1 --nemesis none --time-limit 2'.split(' ');
  return callBallotproof('run', 'register', ...options, ...short, '--store', store);
}

describe('etcd', { tags: ['docker'] }, () => {
  test("runs in an image that has no shell, like the vendor's", async () => {
    const store = temporaryStore();
    const engine = await engineOrThrow();
    const request = { system: 'etcd', source: { packages: ['etcd-server'] }, store, announce: () => {} };
    await using usual = await systemImage(engine, request, new AbortController().signal);
    const tag = `ballotproof-test-no-shell:${process.pid}`;
    const content = Buffer.from(`FROM ${usual.id}\nRUN rm /bin/sh\n`);
    expect(await buildImage(engine.docker, [{ name: 'Dockerfile', content }], { t: tag })).toBeNull();
    onTestFinished(async () => void (await engine.docker.getImage(tag).remove()));
    const { status, stdout, stderr } = await run(store, '--system', 'etcd', '--image', tag);
    expect(status, `${stdout}${stderr}`).toBe(0);
  });
});
