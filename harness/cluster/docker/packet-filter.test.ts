import { expect, test } from 'vitest';
import { engineOrThrow } from './engine.ts';
import { workingPacketFilter } from './packet-filter.ts';
import { StandInEngine } from './testing/stand-in-engine.ts';

test.each([
  { status: 10, filter: 'nft' },
  { status: 11, filter: 'legacy' },
])('the probe exits with status $status if $filter works, and runs only once', async ({ status, filter }) => {
  await using engine = await engineWhoseProbeEndsWith(status);
  const { docker } = await engineOrThrow();
  const image = `image-${status}`;
  expect([await workingPacketFilter(docker, image), await workingPacketFilter(docker, image)]).toEqual([
    filter,
    filter,
  ]);
  const changes = engine.requests
    .filter(({ method }) => method !== 'GET')
    .map(({ method, path }) => `${method} ${path}`);
  expect(changes).toEqual([
    'POST /containers/create',
    'POST /containers/probe/start',
    'POST /containers/probe/wait',
    expect.stringMatching(/^DELETE \/containers\/ballotproof-packet-filter-/),
  ]);
});

test('an engine without any packet filter is rejected with a remedy', async () => {
  await using _engine = await engineWhoseProbeEndsWith(1);
  const { docker } = await engineOrThrow();
  await expect(workingPacketFilter(docker, 'image-1')).rejects.toThrow(
    /no such table.*or use --environment process\.$/,
  );
});

function engineWhoseProbeEndsWith(StatusCode: number): Promise<StandInEngine> {
  return StandInEngine.start({
    'POST /containers/create': () => ({ status: 201, body: { Id: 'probe' } }),
    'POST /containers/*/start': () => ({ status: 204, body: null }),
    'POST /containers/*/wait': () => ({ body: { StatusCode } }),
    'GET /containers/*/logs': () => ({ body: 'no such table' }),
    'DELETE /containers/*': () => ({ status: 204, body: null }),
  });
}
