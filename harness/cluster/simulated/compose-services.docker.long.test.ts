import { mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { testFolder } from '#foundation/testing';
import { engineOrThrow } from '../docker/engine.ts';
import { removeBuilds } from '../docker/testing/remove-builds.ts';
import { exportedImage } from '../images/exported-image.ts';
import { standInSystem } from '../testing/stand-in-system.ts';
import { composeServices } from './compose-services.ts';

const label = `ballotproof.test=compose-services-${process.pid}`;
const Dockerfile = `FROM scratch\nLABEL ${label}\nCOPY program /\n`;
const request = { store: '/runs', announce: () => {}, signal: new AbortController().signal };

describe('a simulated image', { tags: ['docker'] }, () => {
  beforeEach(() => void vi.stubEnv('XDG_CACHE_HOME', testFolder('cache-')));
  afterEach(() => void vi.unstubAllEnvs());
  afterAll(async () => removeBuilds((await engineOrThrow()).docker, label));

  test('rests on the latest build of another service', { tags: ['compose', 'buildkit'] }, async () => {
    const folder = testFolder('compose-');
    const services = {
      tools: { build: 'tools', scale: 0 },
      n1: { build: { additional_contexts: { tools: 'service:tools' }, dockerfile: '../Dockerfile', context: 'n1' } },
    };
    for (const name of Object.keys(services)) mkdirSync(join(folder, name));
    writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services }));
    writeFileSync(join(folder, 'Dockerfile'), 'FROM tools\nCMD ["/program"]\n');
    writeFileSync(join(folder, 'tools/Dockerfile'), Dockerfile);
    for (const program of ['old', 'new']) {
      writeFileSync(join(folder, 'tools/program'), program);
      const source = { compose: [join(folder, 'compose.yaml')] };
      const { sources } = await composeServices(standInSystem(['n1']), source, {
        ...request,
        pinned: {},
        hasDiskFaults: false,
      });
      expect(Object.values(sources).map((root) => readFileSync(join(root, 'program'), 'utf8'))).toEqual([program]);
    }
  });

  test('is built from its own folder, although another one has files with the same contents', async () => {
    for (const mode of [0o644, 0o755]) {
      const folder = testFolder('context-');
      writeFileSync(join(folder, 'Dockerfile'), Dockerfile);
      writeFileSync(join(folder, 'program'), 'same', { mode });
      const { root } = await exportedImage({ folder }, { ...request, system: 'kv' });
      expect(statSync(join(root, 'program')).mode & 0o100).toBe(mode & 0o100);
    }
  });
});
