import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { DockerEnvironment, engineOrThrow } from '#harness/cluster';
import { ensureNodeImage, unlessRefused } from '#harness/cluster/testing';
import { folder, owned, startRun, store, useComposeRuns } from '../../cli/testing/compose-runs.ts';
import { contractServer, nodeContract, secretName } from '../../harness/cluster/testing/node-contract.ts';

describe('the nodes of a Compose file', { tags: ['docker', 'compose'] }, () => {
  useComposeRuns();

  test('may have a profile, an override file, a build, quoted values, two networks, a gateway and replicas beside them', async () => {
    // A container needs a second to start again, and an election may follow before the next window.
    const faults = ['--nemesis', 'partition,kill', '--time-limit', '24', '--nemesis-interval', '6'];
    const { status, stdout, stderr } = await startRun('--system', join(folder, 'shop.yaml'), ...faults).ended;
    const recorded = join(store, 'latest/images.json');
    expect(existsSync(recorded), stderr).toBe(true);
    const images = JSON.parse(readFileSync(recorded, 'utf8')) as Record<string, string>;
    const built = (await engineOrThrow()).docker.getImage(images['one'] ?? '');
    await unlessRefused([404, 409], () => built.remove());
    expect(status, stdout + stderr).toBe(0);
    expect(Object.keys(images)).toEqual(['one', 'three', 'two']);
    expect(await owned()).toEqual([]);
  });
});

describe('with Compose', { tags: ['docker', 'compose'] }, () => {
  nodeContract('services', new DockerEnvironment(), async (project) => {
    const service = {
      image: await ensureNodeImage(await engineOrThrow()),
      entrypoint: ['node', '/server.mjs', '8080', '/tmp/starts'],
      environment: [secretName],
      volumes: ['./server.mjs:/server.mjs:ro'],
    };
    copyFileSync(contractServer, join(project, 'server.mjs'));
    writeFileSync(join(project, 'compose.yaml'), JSON.stringify({ services: { n1: service, n2: service } }));
    return { yaml: { compose: 'compose.yaml', port: 8080 }, module: "compose: 'compose.yaml'" };
  });
});
