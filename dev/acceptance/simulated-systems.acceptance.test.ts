import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RunResults } from '#cli';
import { startBallotproof } from '../../cli/testing/start-ballotproof.ts';

const short = '--environment sim --nemesis-interval 4 --rate 20 --seed 1';

/** Each system keeps its guarantees with these settings and faults. */
const systems = [
  { system: 'etcd', options: 'register', faults: 'partition,kill' },
  { system: 'etcd', options: 'ranges,leases', faults: 'partition,kill' },
  // A primary that is cut off serves reads of writes that it then loses.
  { system: 'redis', options: 'set --set appendonly=yes --set wait=2', faults: 'kill' },
  {
    system: 'zookeeper',
    options: 'register --set sync=write --set deletes=yes',
    faults: 'partition,kill',
  },
  { system: 'nats', options: 'set --set deletes=yes', faults: 'partition,kill,purge' },
];

async function validRun({ system, options, faults }: (typeof systems)[number]): Promise<RunResults> {
  const store = mkdtempSync(join(tmpdir(), 'simulated-systems-'));
  onTestFinished(() => rmSync(store, { recursive: true, force: true }));
  const seconds = 4 * faults.split(',').length;
  const words = `run ${options} --system ${system} --nemesis ${faults} ${short} --time-limit ${seconds} --json`.split(
    ' ',
  );
  const { status, stdout, stderr } = await startBallotproof(...words, '--store', store).ended;
  expect(status, stderr).toBe(0);
  return JSON.parse(stdout) as RunResults;
}

for (const each of systems)
  test(`simulated ${each.system} is valid with ${each.options.split(' ')[0]} under faults, and repeats with the same hash`, {
    tags: ['simulator', each.system],
  }, async () => {
    const { facts } = await validRun(each);
    const effective = facts.windows.filter(({ outcome }) => outcome === 'effective');
    expect(new Set(effective.map(({ kind }) => kind)).size).toBe(each.faults.split(',').length);
    expect(facts.simulation?.hash).toMatch(/^[\da-f]{64}$/);
    expect((await validRun(each)).facts.simulation).toEqual(facts.simulation);
  });
