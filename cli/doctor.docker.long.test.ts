import { chmodSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow, type Requirement } from '#harness/cluster';
import { startBallotproof } from './testing/start-ballotproof.ts';

afterEach(() => void vi.unstubAllEnvs());

describe('doctor on a real engine', { tags: ['docker', 'compose'] }, () => {
  test('starts a cluster from an image, a Dockerfile and a Compose file, and removes them', async () => {
    const states = await statesOfRows();
    for (const what of ['test cluster', 'image builds', 'Compose', 'environment docker'])
      expect(states[what], what).toBe('ok');
    const { docker } = await engineOrThrow();
    const ofTrials = (await docker.listImages({ filters: { label: ['ballotproof.trial'] } })).map(
      ({ Labels }) => Labels,
    );
    expect(ofTrials).toEqual([]);
  });

  test('notices a command "docker" that has a version, but does nothing else', async () => {
    const folder = testFolder('doctor-');
    writeFileSync(
      join(folder, 'docker'),
      '#!/bin/sh\ncase "$*" in *version*) echo 2.40.0 ;; *) echo broken >&2; exit 1 ;; esac\n',
    );
    chmodSync(join(folder, 'docker'), 0o755);
    vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH'] ?? ''}`);
    expect(await statesOfRows()).toMatchObject({ 'test cluster': 'ok', 'image builds': 'absent', Compose: 'absent' });
  });
});

async function statesOfRows(): Promise<Readonly<Record<string, string>>> {
  const { stdout } = await startBallotproof('doctor', '--json').ended;
  const { requirements } = JSON.parse(stdout) as Readonly<{ requirements: readonly Requirement[] }>;
  return Object.fromEntries(requirements.map(({ what, state }) => [what, state]));
}
