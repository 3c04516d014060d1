import { expect } from 'vitest';
import type { RunResults } from '#cli';
import { findingArguments, findings } from '#systems';
import { longTest, observe } from './testing/acceptance-test.ts';
import { ballotproof, expectResults } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

// Needs the Debian packages etcd-server, redis-server, zookeeper and nats-server.

const faults = '--nemesis partition,kill,pause --time-limit 36 --rate 100';
const triesMax = 3;

async function onProcesses(shell: Shell, words: readonly string[]): Promise<RunResults> {
  const place = ['--environment', 'process', '--store', shell.storeDirectory, '--json'];
  const results = expectResults(await ballotproof(shell, [...words, ...place]));
  observe(`${words.join(' ')}: ${results.verdict}`);
  return results;
}

for (const options of [
  `register --system etcd ${faults}`,
  `watch --system etcd ${faults}`,
  `register --system zookeeper --set sync=yes ${faults}`,
  `set --system redis --set appendonly=yes --set wait=2 ${faults}`,
  'set --system nats --nemesis partition,kill --time-limit 24 --rate 100',
]) {
  longTest(`${options} is valid on processes`, async ({ shell }) => {
    const { verdict, sentence } = await onProcesses(shell, ['run', ...options.split(' '), '--seed', '1']);
    expect(verdict, sentence).toBe('valid');
  });
}

const shown = ['etcd-stale-reads', 'etcd-locks', 'redis-failover', 'redis-restart', 'zookeeper-stale-reads'];

for (const finding of findings.filter(({ name }) => shown.includes(name))) {
  longTest(`${finding.name} reproduces on processes, and its control stays valid`, async ({ shell }) => {
    const verdicts: string[] = [];
    while (verdicts.length < triesMax && !verdicts.includes('invalid')) {
      verdicts.push((await onProcesses(shell, findingArguments(finding, false))).verdict);
    }
    expect(verdicts).toContain('invalid');
    const { verdict, sentence } = await onProcesses(shell, findingArguments(finding, true));
    expect(verdict, sentence).toBe('valid');
  });
}
