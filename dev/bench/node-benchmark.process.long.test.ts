import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { benchmarkNode, type Measurement } from './node-benchmark.ts';

test('a benchmark measures the disk and a cluster, and leaves no processes or files behind', async () => {
  const measurements: Measurement[] = [];
  const dataDirectory = /bench-\w{6}/;
  let seen = '';
  await benchmarkNode(
    {
      secondsPerLoad: 0.5,
      warmUpSeconds: 0.2,
      clusterSizes: [3],
      protocols: ['fast'],
      clientCounts: [8],
      withEtcd: false,
      profileDirectory: null,
      recordsInputs: true,
      linkDelayMs: 0,
    },
    (measurement) => {
      measurements.push(measurement);
      // Other benchmarks may run at the same time, and their folders have such names too.
      seen ||= dataDirectory.exec(commandLines(process.pid))?.[0] ?? '';
    },
  );
  expect(measurements.map(({ system }) => system)).toEqual(['raw append and sync', 'fast']);
  for (const { throughput } of measurements) expect(throughput.perSecond).toBeGreaterThan(0);
  expect(measurements.at(-1)?.throughput.failed).toBe(0);
  expect(seen).toMatch(dataDirectory);
  expect(commandLines()).not.toContain(seen);
  expect(readdirSync('node_modules/.cache')).not.toContain(seen);
});

/** The command lines of all readable processes of this machine, or only of the children of `parent`. */
function commandLines(parent?: number): string {
  const read = (pid: string): string => {
    try {
      const isWanted =
        parent === undefined || readFileSync(`/proc/${pid}/status`, 'utf8').includes(`PPid:\t${parent}\n`);
      return isWanted ? readFileSync(`/proc/${pid}/cmdline`, 'utf8') : '';
    } catch {
      return ''; // the process has exited
    }
  };
  return readdirSync('/proc')
    .filter((name) => /^\d+$/.test(name))
    .map(read)
    .join('\n');
}
