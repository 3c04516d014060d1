import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { test } from './testing/acceptance-test.ts';
import { arm64Machine } from './testing/arm64-machine.ts';
import { ballotproof } from './testing/ballotproof.ts';

test('a failure of this machine is found again on an emulated arm64 machine, where its run repeats', async ({
  shell,
}) => {
  const machine = await arm64Machine(shell);
  const server = join(machine.checkout, 'examples/systems/my-kv/server.py');
  writeFileSync(server, readFileSync(server, 'utf8').replace('os.fsync(log.fileno())', 'pass'));
  const system = 'examples/systems/my-kv-process.yaml';
  const places = ['--system', join(machine.checkout, system), '--store', join(machine.checkout, 'from-ci')];
  const faults =
    '--environment sim --nemesis power@n1 --nemesis-interval 1 --time-limit 2 --rate 30 --op-timeout 0.5 --seed 1';
  expect((await ballotproof(shell, ['run', 'register', ...places, ...faults.split(' ')])).status).toBe(1);
  const again = `"$(sed -n 's/^Reproduce: npx ballotproof replay //p' found)"`;
  const { status, stdout } = await machine.run(
    `ballotproof replay from-ci/latest --system ${system} | tee found; ballotproof replay ${again}`,
  );
  expect([status, stdout]).toEqual([1, expect.stringMatching(/^INVALID: not a repetition[^]*^INVALID: the same run/m)]);
});
