import { expect, test } from 'vitest';
import { identifyProcess } from '#foundation';
import { clusterLabel, labelsOf } from './labels.ts';
import { removeDockerLeftOvers } from './remove-docker-left-overs.ts';
import { StandInEngine } from './testing/stand-in-engine.ts';

test('networks that the engine cannot remove are reported, and the others are removed', async () => {
  const names = ['stuck', 'silent', 'busy', 'free'];
  let refusals = 0;
  await using _engine = await StandInEngine.start({
    'GET /containers/json': () => ({ body: [] }),
    'GET /networks': ({ query }) => {
      const wanted = names.filter((name) => !isFilteredOut(query, name));
      return { body: wanted.map((name) => ({ Id: name, Name: name, Labels: labelsOfKilledRun(name) })) };
    },
    'GET /volumes': () => ({ body: { Volumes: null } }),
    'DELETE /networks/stuck': () => ({ status: 403, body: { message: 'network stuck has active endpoints' } }),
    'DELETE /networks/silent': () => null,
    'DELETE /networks/busy': () => {
      refusals += 1; // another run is removing its containers
      return refusals > 1 ? { status: 404, body: null } : { status: 403, body: { message: 'active endpoints' } };
    },
    'DELETE /networks/free': () => ({ status: 204, body: null }),
  });
  const { removed, failures } = await removeDockerLeftOvers({ timeoutMs: 1_000 });
  expect(removed.map(({ name }) => name)).toEqual(['busy', 'free']);
  expect(failures.map(({ cluster, error }) => [cluster.name, String(error)])).toEqual([
    ['stuck', expect.stringContaining('network stuck has active endpoints')],
    ['silent', expect.stringMatching(/socket hang up|timeout/i)],
  ]);
});

function isFilteredOut(query: URLSearchParams, cluster: string): boolean {
  const { label } = JSON.parse(query.get('filters') ?? '{}') as { label: readonly string[] };
  return label.some((wanted) => wanted.startsWith(`${clusterLabel}=`) && wanted !== `${clusterLabel}=${cluster}`);
}

function labelsOfKilledRun(cluster: string): Readonly<Record<string, string>> {
  const labels = labelsOf({ runId: cluster, runDirectory: `/store/${cluster}`, cluster });
  return { ...labels, 'ballotproof.controller': JSON.stringify({ ...identifyProcess(process.pid), startTicks: 1 }) };
}
