import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { engineOrThrow } from '../docker/engine.ts';
import { standInDocker } from '../docker/testing/stand-in-docker.ts';
import { StandInEngine } from '../docker/testing/stand-in-engine.ts';
import { buildImage } from './compose-build.ts';

/** Builds with a Compose that runs `withBuildKit` or `without`. Returns the error, and the value of DOCKER_BUILDKIT in each call. */
async function tried(
  withBuildKit: string,
  without: string,
  keys: object = {},
): Promise<readonly [string | null, string]> {
  const folder = standInDocker(
    `printf $DOCKER_BUILDKIT >>$here/calls; if [ $DOCKER_BUILDKIT = 1 ]; then ${withBuildKit}; else ${without}; fi`,
  );
  await using _engine = await StandInEngine.start();
  vi.stubEnv('DOCKER_BUILDKIT', '');
  const compose = { file: 'docker', args: ['compose'], version: '2.40.0' };
  const file = { name: 'shop', services: {} };
  const project = { compose, paths: [], path: 'c.yml', folder, file, disabled: {}, variables: {} };
  const request = { ...(await engineOrThrow()), secrets: {}, store: '/store', signal: new AbortController().signal };
  const error = await buildImage({ context: folder, ...keys }, project, request).then(
    () => null,
    ({ message }: Error) => message.slice(message.indexOf('c.yml')),
  );
  return [error, readFileSync(join(folder, 'calls'), 'utf8')];
}

const oldPlugin = 'echo compose build requires buildx 0.17 or later; exit 1';

test('without a fitting plugin, the old builder builds', async () => {
  expect(await tried(oldPlugin, 'true')).toEqual([null, '10']);
});

test("if the old builder fails too, Compose's own error comes first", async () => {
  expect(await tried(oldPlugin, 'echo unknown flag: link; exit 1')).toEqual([
    'c.yml: compose build requires buildx 0.17 or later. The old builder has failed too: unknown flag: link',
    '10',
  ]);
});

test('an error that only mentions buildx gets no second try', async () => {
  const said = 'failed to read /root/.docker/buildx/key';
  expect(await tried(`echo ${said}; exit 1`, 'true')).toEqual([`c.yml: ${said}`, '1']);
});

test('a builder that cannot give one build the image of another is refused', async () => {
  const keys = { additional_contexts: { base: 'docker-image://base' }, 'x-bases': { base: '/base' } };
  const [error] = await tried(oldPlugin, 'echo no support for additional contexts; exit 1', keys);
  expect(error).toMatch(/^c.yml: a build needs base, which another service builds. That takes BuildKit/);
});
