import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';
import { sysctls, twoLives } from '../../harness/cluster/simulated/testing/container-life.ts';
import { programs } from '../../harness/cluster/simulated/testing/simulate.ts';

const withPython = join(import.meta.dirname, '../../examples/systems/my-kv');

async function docker(...words: readonly string[]): Promise<string> {
  return (await execa('docker', words, { timeout: 300_000, reject: false, all: true, stripFinalNewline: false })).all;
}

test('a container in Docker sees what the tests expect of a simulated one', { tags: ['docker'] }, async () => {
  const name = `ballotproof-life-${randomUUID()}`;
  onTestFinished(async () => {
    await docker('rm', '--force', name);
    await docker('rmi', '--no-prune', name);
  });
  await docker('build', '--tag', name, '--build-arg', `BASE=${await baseImage(await engineOrThrow())}`, withPython);
  for (const hasInit of [false, true]) {
    await docker(
      ...`create --pull never --name ${name} --init=${hasInit} --network none --hostname box --tmpfs /mnt`.split(' '),
      ...Object.entries(sysctls).map(([key, value]) => `--sysctl=${key}=${value}`),
      `--volume=${programs}:/programs:ro`,
      ...`${name} python3 -S /programs/container_life.py --call life`.split(' '),
    );
    const lives = [await docker('start', '--attach', name), await docker('start', '--attach', name)];
    expect(lives.join('')).toBe(twoLives({ hasInit }));
    await docker('rm', name);
  }
});
