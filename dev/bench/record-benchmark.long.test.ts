import { expect, test } from 'vitest';
import { benchmarkRecording, type SlicePair } from './record-benchmark.ts';

test('both clusters of a pair receive load and spend CPU time on their commits', async () => {
  const reported: (readonly [string, readonly SlicePair[]])[] = [];
  await benchmarkRecording(
    {
      protocols: ['fast-flexible'],
      nodes: 3,
      clients: 8,
      clusters: 1,
      pairs: 2,
      secondsPerSlice: 0.5,
      warmUpSeconds: 0.2,
    },
    (protocol, pairs) => reported.push([protocol, pairs]),
  );
  expect(reported.map(([protocol, pairs]) => [protocol, pairs.length])).toEqual([['fast-flexible', 2]]);
  for (const { recording, plain } of reported.flatMap(([, pairs]) => pairs)) {
    for (const { cpuMs } of [recording, plain]) {
      // each client waits for its last write, so a slice has a write at any speed; with none, the cost would be infinite
      expect(cpuMs).toBeGreaterThan(0);
      expect(cpuMs).toBeLessThan(Number.POSITIVE_INFINITY);
    }
  }
});
