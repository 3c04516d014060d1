import { join } from 'node:path';
import { expect } from 'vitest';
import { observe, longTest as test } from './testing/acceptance-test.ts';
import { ballotproof } from './testing/ballotproof.ts';
import { projectDirectory } from './testing/shell.ts';

for (const system of ['etcd', 'redis']) {
  test(`${system} reads the wrong clock in every window`, async ({ shell }) => {
    const run = `run register --system ${system} --nemesis clock:bump,clock:back --time-limit 40 --seed 1`;
    const { stdout } = await ballotproof(shell, [...run.split(' '), '--store', shell.storeDirectory]);
    observe(stdout);
    expect(stdout).toMatch(/Faults that took effect: (\d+) of \1 \(\1 clock\)/);
  });
}

for (const [options, verdict] of [
  ['--nemesis clock:bump,clock:back', 'INVALID: Stale read'],
  ['--nemesis clock:bump,clock:back --set clock=monotonic', 'VALID'],
  ['--nemesis none', 'VALID'],
]) {
  test(`leases with ${options} are ${verdict}`, async ({ shell }) => {
    const run = `run register --environment process ${options} --time-limit 40 --seed 1`.split(' ');
    const system = join(projectDirectory, 'examples/systems/leased-kv.yaml');
    const { stdout } = await ballotproof(shell, [...run, '--system', system, '--store', shell.storeDirectory]);
    observe(stdout);
    expect(stdout).toMatch(new RegExp(`^${verdict}`));
  });
}
