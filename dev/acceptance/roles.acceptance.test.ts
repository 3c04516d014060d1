import { beforeAll, describe, expect, test, vi } from 'vitest';
import { engineOrThrow } from '#harness/cluster';
import { baseImage } from '#harness/cluster/testing';
import { runStack } from '../../cli/testing/run-stack.ts';

const faults = '--nemesis kill@worker,pause@worker,partition:isolate@db --nemesis-interval 6 --time-limit 18';

async function expectValid(definition: Parameters<typeof runStack>[0], environment: string): Promise<string> {
  const { status, output } = await runStack(definition, `--environment ${environment} ${faults}`);
  expect(status, output).toBe(0);
  expect(output).toContain('worker ended by itself and was restarted');
  return output;
}

test('roles run as processes, and reach each other through the proxies', { tags: ['python3'] }, async () => {
  expect(await expectValid('processes', 'process')).toContain('Faults that took effect: 3 of 3');
});

describe.each(['docker', 'sim'])('on %s', { tags: ['docker', 'simulator'] }, (environment) => {
  beforeAll(async () => {
    vi.stubEnv('BASE', await baseImage(await engineOrThrow()));
    return () => vi.unstubAllEnvs();
  });

  test('each role runs its own image, and finds its {data}', async () => {
    expect(await expectValid('images', environment)).toContain('busybox-static');
  });

  test('the services of a Compose file are roles, with replicas and a restart policy', {
    tags: ['compose'],
  }, async () => {
    expect(await expectValid('services', environment)).toContain('services, 2 api, db, worker');
  });
});
