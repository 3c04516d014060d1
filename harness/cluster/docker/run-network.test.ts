import { afterEach, expect, test, vi } from 'vitest';
import { DockerEnvironment } from './docker-environment.ts';
import { engineOrThrow } from './engine.ts';
import { createRunNetwork } from './run-network.ts';
import { StandInEngine } from './testing/stand-in-engine.ts';

const network = { name: 'run-1', labels: {} };

afterEach(() => {
  vi.unstubAllEnvs();
});

test('a /16 network of another program is avoided', async () => {
  await using _engine = await engineWith('198.18.0.0/16');
  expect((await createRunNetwork((await engineOrThrow()).docker, network)).subnet).toMatch(/^198\.19\./);
});

test('an exhausted range is reported with the variable that overrides it', async () => {
  await using _engine = await engineWith('198.18.0.0/15');
  const { docker } = await engineOrThrow();
  await expect(createRunNetwork(docker, network)).rejects.toThrow(/^no \/24 of 198.18.0.0\/15 .*BALLOTPROOF_SUBNETS=/);
  vi.stubEnv('BALLOTPROOF_SUBNETS', '203.0.113.0/24');
  expect(await createRunNetwork(docker, network)).toEqual({ name: 'run-1', subnet: '203.0.113.0/24' });
});

test('an invalid range is rejected before a run starts', async () => {
  await using _engine = await StandInEngine.start();
  vi.stubEnv('BALLOTPROOF_SUBNETS', '10.42.0.0');
  const { available, remedies } = await new DockerEnvironment().capabilities();
  expect([available, remedies]).toEqual([
    false,
    [expect.stringMatching(/^BALLOTPROOF_SUBNETS: "10.42.0.0" is not an IPv4/)],
  ]);
});

/** An engine with a network on `used`, which refuses others that overlap it. */
function engineWith(used: string): Promise<StandInEngine> {
  return StandInEngine.start({
    'GET /networks': () => ({ body: [{ Name: 'other', IPAM: { Config: [{ Subnet: used }] } }] }),
    'POST /networks/create': ({ body }) => {
      const isRefused = JSON.stringify(body).includes('"198.18.');
      return isRefused
        ? { status: 403, body: { message: 'Pool overlaps with other one on this address space' } }
        : { status: 201, body: { Id: 'a' } };
    },
  });
}
