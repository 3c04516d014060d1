import { randomUUID } from 'node:crypto';
import { mkdirSync, utimesSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, describe, expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { ownImage } from '../../compose/built-images.ts';
import { buildImage } from '../../compose/compose-build.ts';
import { readProject } from '../../compose/read-project.ts';
import { imageId } from '../build-image.ts';
import { engineOrThrow } from '../engine.ts';
import { baseImage, systemImage } from '../system-image.ts';
import { removeBuilds } from '../testing/remove-builds.ts';

const label = `ballotproof.test=isolated-build-${process.pid}`;
const { signal } = new AbortController();

/** All files get the same old time, as in an archive. The folders have the same last name, as two checkouts of one project do. */
function write(files: Readonly<Record<string, string>>, folder = join(testFolder('isolated-'), 'app')): string {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
    utimesSync(join(folder, name), 1e9, 1e9);
  }
  return folder;
}

async function from(): Promise<string> {
  return `FROM ${await baseImage(await engineOrThrow())}\nLABEL ${label}\n`;
}

/** Like make, it keeps a result that is not older than its source. BuildKit leaves a mount with an id out of the key of its step. */
function compile(id: string): string {
  return `RUN --mount=type=cache,id=${id},target=/cache --mount=source=source,target=/source cp -u /source /cache/out && cp /cache/out /program\n`;
}

async function read(image: string, file = '/program'): Promise<string> {
  return (await execa('docker', ['run', '--rm', '--network', 'none', image, 'cat', file], { timeout: 60_000 })).stdout;
}

async function byDockerfile(folder: string): Promise<string> {
  const request = { system: 'kv', source: { folder }, store: join(folder, 'runs'), announce: () => {} };
  await using image = await systemImage(await engineOrThrow(), request, signal);
  return image.id;
}

async function byCompose(folder: string, services: object = { app: { build: '.' } }): Promise<string> {
  writeFileSync(join(folder, 'compose.yaml'), JSON.stringify({ services }));
  const project = await readProject({ compose: [join(folder, 'compose.yaml')] }, {});
  const { build = '' } = project.file.services['app'] ?? {};
  await buildImage(build, project, { ...(await engineOrThrow()), secrets: {}, store: join(folder, 'runs'), signal });
  return (await imageId((await engineOrThrow()).docker, ownImage(build))) ?? '';
}

describe('a build with BuildKit', { tags: ['docker', 'compose', 'buildkit'] }, () => {
  afterAll(async () => removeBuilds((await engineOrThrow()).docker, label));

  describe.each([
    ['a Dockerfile', byDockerfile],
    ['a Compose file', byCompose],
  ])('of %s', (_kind, build) => {
    test('gets nothing from the cache mount of other sources, and keeps its earlier steps and its id', async () => {
      const Dockerfile = `${await from()}RUN cat /proc/sys/kernel/random/uuid >/tools\n${compile(randomUUID())}`;
      const [one, other] = [write({ Dockerfile, source: 'old' }), write({ Dockerfile, source: 'other' })];
      // The user's own builds have left a layer with the wrong program.
      for (const folder of [one, other]) await execa('docker', ['build', folder], { timeout: 120_000 });
      const first = await build(one);
      const tools = await read(first, '/tools');
      expect([await read(first), await read(await build(other))]).toEqual(['old', 'other']);
      const switched = await build(write({ source: 'branch' }, one));
      expect([await read(switched), await read(switched, '/tools')]).toEqual(['branch', tools]);
      expect(await build(one)).toBe(switched);
    });

    test('gets its own file, although one of an earlier build had the same size and time', async () => {
      const Dockerfile = `${await from()}COPY source /program\n`;
      const one = write({ Dockerfile, source: 'a' });
      expect(await read(await build(one))).toBe('a');
      expect(await read(await build(write({ Dockerfile, source: 'b' })))).toBe('b');
      expect(await read(await build(write({ source: 'c' }, one)))).toBe('c');
    });

    test('gets nothing from the cache mount that a base image adds', async () => {
      const image = `ballotproof-test:${randomUUID()}`;
      const base = write({ Dockerfile: `${await from()}ONBUILD ${compile(randomUUID())}` });
      await execa('docker', ['build', '--tag', image, base], { timeout: 120_000 });
      const folder = write({ Dockerfile: `FROM ${image}\n`, source: 'old' });
      await build(folder);
      expect(await read(await build(write({ source: 'newer' }, folder)))).toBe('newer');
    });

    test('that fails names its step as the user has written it', async () => {
      const Dockerfile = `${await from()}RUN --mount=type=cache,target=/c echo no $((6 * 7)); exit 3\n`;
      await expect(build(write({ Dockerfile }))).rejects.toThrow(/ RUN --mount=type=cache,.*no 42.*code: 3/);
    });
  });

  test('begins with the image that another service builds now', async () => {
    const image = `ballotproof-test:${randomUUID()}`;
    const folder = write({
      Dockerfile: `FROM ${image}\n`,
      'base/Dockerfile': `${await from()}COPY source /program\n`,
      'base/source': 'old',
    });
    await execa('docker', ['build', '--tag', image, join(folder, 'base')], { timeout: 120_000 });
    const services = { base: { image, build: 'base' }, app: { build: '.' } };
    expect(await read(await byCompose(write({ 'base/source': 'newer' }, folder), services))).toBe('newer');
  });

  test('rests on the build of another service, and follows its sources and the rules beside its Dockerfile', async () => {
    const services = {
      tools: { build: { context: 'tools', dockerfile: 'own.Dockerfile' } },
      middle: { build: { additional_contexts: { tools: 'service:tools' }, dockerfile_inline: 'FROM tools' } },
      app: { build: { context: '.', additional_contexts: { middle: 'service:middle' } } },
    };
    const folder = write({
      Dockerfile: 'FROM middle\nRUN --mount=type=cache,target=/c cp -n /program /c/out; cp /c/out /linked\n',
      'tools/own.Dockerfile': `${await from()}${compile('tools')}`,
      'tools/own.Dockerfile.dockerignore': 'nothing',
      'tools/.dockerignore': '*',
      'tools/source': 'old',
    });
    expect(await read(await byCompose(folder, services), '/linked')).toBe('old');
    expect(await read(await byCompose(write({ 'tools/source': 'new' }, folder), services), '/linked')).toBe('new');
  });
});
