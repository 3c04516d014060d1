import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { identifyProcess, UsageError, waitUntil } from '#foundation';
import type { ImageSource } from '#interfaces';
import { engineOrThrow } from './engine.ts';
import { heldImage, sourcesMax } from './held-image.ts';
import { systemImage } from './system-image.ts';
import { standInDocker } from './testing/stand-in-docker.ts';
import { StandInEngine } from './testing/stand-in-engine.ts';

const folder = { folder: '/my app' };

async function image(source: ImageSource, signal = new AbortController().signal): Promise<string> {
  const request = { system: 'kv', source, store: '/store', announce: () => {} };
  return (await systemImage(await engineOrThrow(), request, signal)).id;
}

test("an image is pulled by the user's command, with its logins, into the engine of the run", async () => {
  const here = standInDocker('echo "$* $DOCKER_HOST $DOCKER_CONFIG [$DOCKER_CONTEXT]" >$here/call');
  await using engine = await StandInEngine.start({
    'GET /images/*/json': () =>
      existsSync(join(here, 'call')) ? { body: { Id: 'sha256:7' } } : { status: 404, body: {} },
  });
  vi.stubEnv('DOCKER_CONFIG', '/logins');
  vi.stubEnv('DOCKER_CONTEXT', 'other');
  expect(await image({ name: 'private:1' })).toBe('sha256:7');
  expect(readFileSync(join(here, 'call'), 'utf8')).toBe(`pull private:1 unix://${engine.socket} /logins []\n`);
});

test('a refused pull names the cause and the login', async () => {
  standInDocker('echo "Error response from daemon: unauthorized" >&2; exit 1');
  await using _engine = await StandInEngine.start();
  await expect(image({ name: 'private:1' })).rejects.toThrow(/pulled: Error.* unauthorized\. .*"docker login"/);
});

test.each(['--all-tags', 'my app', ''])('"%s" is refused as the name of an image', async (name) => {
  await using _engine = await StandInEngine.start();
  await expect(image({ name })).rejects.toThrow('is not the name of an image');
});

test('a failed build of BuildKit is one line with the step, its output and the command that repeats it', async () => {
  standInDocker(`cat >&2 <<'END'
#5 [2/2] RUN make
#4 0.1 another step
#5 0.1 making
#5 0.2 cc: not found
#5 ERROR: exit code: 2
------
 > [2/2] RUN make:
0.2 cc: not found
------
Dockerfile:2
--------------------
   1 |     FROM base
   2 | >>> RUN make
   3 |
--------------------
ERROR: failed to solve: exit code: 2

View build details: docker-desktop://dashboard
END
exit 1`);
  await using _engine = await StandInEngine.start();
  await expect(image(folder)).rejects.toEqual(
    new UsageError(
      'the image of kv could not be built: > [2/2] RUN make: | 0.1 making | 0.2 cc: not found | Dockerfile:2 | ERROR: failed to solve: exit code: 2. ' +
        "For the whole output, run: docker build --build-arg BASE=debian:bookworm-slim '/my app'",
    ),
  );
});

test.each([
  { script: 'echo "the --chmod option requires BuildKit"; exit 1', said: 'install the plugin "docker buildx"' },
  { script: 'exit 0', said: 'succeeded, but the engine does not have the image' },
  { script: 'exit 9', said: '"docker build" ended with status 9' },
])('a build is refused with: $said', async ({ script, said }) => {
  standInDocker(script);
  await using _engine = await StandInEngine.start();
  await expect(image(folder)).rejects.toThrow(said);
});

test('without the command, the message says to install it', async () => {
  await using _engine = await StandInEngine.start();
  vi.stubEnv('PATH', '/nowhere');
  await expect(image(folder)).rejects.toThrow('the "docker" command is not on the PATH. Install it');
});

test('an interrupt ends the build', async () => {
  const here = standInDocker('echo $$ >$here/new; mv $here/new $here/pid; exec sleep 600');
  await using _engine = await StandInEngine.start();
  const controller = new AbortController();
  const building = image(folder, controller.signal);
  await waitUntil(() => existsSync(join(here, 'pid')), { timeoutMs: 120_000 });
  controller.abort(new Error('enough'));
  await expect(building).rejects.toThrow('enough');
  expect(identifyProcess(Number(readFileSync(join(here, 'pid'), 'utf8')))).toBeNull();
});

test('a build removes the tags of long unused sources and of runs that were killed a day ago', async () => {
  const sources = Array.from({ length: sourcesMax + 1 }, (_, age) => `built:${age}`);
  const RepoTags = [...sources, 'built:run-1000-ab', `built:run-${Date.now()}-cd`, 'mine:1'];
  await using engine = await StandInEngine.start({
    'GET /images/json': () => ({ body: [{ RepoTags }] }),
    'GET /images/*/json': ({ path }) => {
      const LastTagTime = new Date(1e9 - 1000 * Number(/built:(\d+)/.exec(path)?.[1] ?? 0));
      return { body: { Id: 'sha256:1', Metadata: { LastTagTime } } };
    },
    'POST /images/*/tag': () => ({ status: 201, body: null }),
  });
  await heldImage((await engineOrThrow()).docker, { repository: 'built', tag: '0' }, async () => {});
  const removed = engine.requests.filter(({ method }) => method === 'DELETE').map(({ path }) => path);
  expect(removed).toEqual(['built:0', 'built:run-1000-ab', `built:${sourcesMax}`].map((name) => `/images/${name}`));
});
