import { expect, test } from 'vitest';
import { benchmarkQuorums, type QuorumMeasurement, quorumSettings } from './quorum-benchmark.ts';

test('three nodes are measured in classic and fast rounds, and the leader sends most in classic rounds', async () => {
  const measurements: QuorumMeasurement[] = [];
  await benchmarkQuorums({ settings: quorumSettings.slice(0, 1), seconds: 1, clients: 8 }, (measurement) =>
    measurements.push(measurement),
  );
  expect(measurements.map(({ kind }) => kind)).toEqual(['classic', 'fast']);
  for (const { costs } of measurements) expect(costs.total.cpuMs).toBeGreaterThan(0);

  // the share of fast decisions in the other cluster depends on the machine
  const [classic, fast] = measurements;
  expect(classic?.decisions.classic).toBeGreaterThan(0);
  expect(classic?.decisions.fast).toBe(0);
  expect(fast?.decisions.fast).toBeGreaterThan(0);
  const { leader, other } = classic?.costs ?? {};
  expect(leader?.sentMessages).toBeGreaterThan(2 * (other?.sentMessages ?? 0));
});
