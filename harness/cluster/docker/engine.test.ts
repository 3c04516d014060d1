import { expect, test } from 'vitest';
import { engineOrThrow } from './engine.ts';
import { StandInEngine } from './testing/stand-in-engine.ts';

test('requests specify an API version, even if the engine has dropped the oldest ones', async () => {
  await using engine = await StandInEngine.start({
    'GET /version': () => ({ body: { Version: '29.0.0', ApiVersion: '1.52', MinAPIVersion: '1.44', Arch: 'amd64' } }),
    'GET /networks': () => ({ body: [] }),
  });
  const { docker, apiVersion } = await engineOrThrow();
  await docker.listNetworks();
  expect(apiVersion).toBe('1.44');
  expect(engine.requests.at(-1)).toMatchObject({ path: '/networks', apiVersion: '1.44' });
});

test.each([
  { info: { SecurityOptions: ['name=seccomp,profile=default'], OperatingSystem: 'Debian' }, isRootTheUser: false },
  { info: { SecurityOptions: ['name=seccomp,profile=default', 'name=rootless'] }, isRootTheUser: true },
  { info: { OperatingSystem: 'Docker Desktop', SecurityOptions: null }, isRootTheUser: true },
])('root in a container maps to the user of the engine: $isRootTheUser for $info', async ({ info, isRootTheUser }) => {
  await using _engine = await StandInEngine.start({ 'GET /info': () => ({ body: info }) });
  expect((await engineOrThrow()).isRootTheUser).toBe(isRootTheUser);
});

test('Podman is refused by its name', async () => {
  const body = { Version: '5.8.2', ApiVersion: '1.44', Components: [{ Name: 'Podman Engine' }] };
  await using _engine = await StandInEngine.start({ 'GET /version': () => ({ body }) });
  await expect(engineOrThrow()).rejects.toThrow(
    /is Podman 5\.8\.2, which Ballotproof does not support\. Install Docker/,
  );
});

test('a refusal and a lost connection name the request, without the words of the client library', async () => {
  await using engine = await StandInEngine.start({
    'POST /containers/*/start': () => ({ status: 500, body: { message: 'no such runtime.' } }),
  });
  const { docker } = await engineOrThrow();
  await expect(docker.getContainer('a').start()).rejects.toMatchObject({
    message: expect.stringMatching(
      /^the container engine has refused a request to start a container \(no such runtime\)\. /,
    ),
    statusCode: 500,
  });
  await engine[Symbol.asyncDispose]();
  await expect(docker.listNetworks()).rejects.toThrow(
    /^the container engine has not answered a request about a network/,
  );
});
