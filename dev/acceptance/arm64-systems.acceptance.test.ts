import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { longTest } from './testing/acceptance-test.ts';
import { arm64Machine } from './testing/arm64-machine.ts';
import { ballotproof } from './testing/ballotproof.ts';

const options = '--environment sim --nemesis-interval 3 --rate 5 --seed 1';

longTest(
  'the example and etcd survive faults on an emulated arm64 machine, and their runs repeat',
  async ({ shell }) => {
    const machine = await arm64Machine(shell);
    const runs = ['examples/systems/my-kv-process.yaml', 'etcd'].map(
      (system) =>
        `ballotproof run register --system ${system} ${options} --nemesis partition,kill,power --time-limit 9 && ballotproof replay store/latest`,
    );
    const { status, stdout } = await machine.run(runs.join(' && '));
    expect([status, stdout.match(/^VALID: the same run/gm)?.length], stdout).toEqual([0, 2]);
  },
);

longTest('a failure of this machine is found again on an emulated arm64 machine', async ({ shell }) => {
  const machine = await arm64Machine(shell);
  const server = join(machine.checkout, 'examples/systems/my-kv/server.py');
  writeFileSync(server, readFileSync(server, 'utf8').replace('os.fsync(log.fileno())', 'pass'));
  const system = 'examples/systems/my-kv-process.yaml';
  const places = ['--system', join(machine.checkout, system), '--store', join(machine.checkout, 'from-ci')];
  const faults =
    '--environment sim --nemesis power@n1 --nemesis-interval 1 --time-limit 2 --rate 30 --op-timeout 0.5 --seed 1';
  expect((await ballotproof(shell, ['run', 'register', ...places, ...faults.split(' ')])).status).toBe(1);
  const { status, stdout } = await machine.run(`ballotproof replay from-ci/latest --system ${system}`);
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^INVALID: [^]*^Repeat: /m)]);
});
