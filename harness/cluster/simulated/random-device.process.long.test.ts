import { execFileSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { programs, simulate } from './testing/simulate.ts';

test('std::random_device of a static libstdc++ repeats, or is named', { tags: ['simulator', 'c++'] }, async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'ballotproof-random-'));
  const [program, stripped] = [join(folder.path, 'dice'), join(folder.path, 'stripped')];
  execFileSync('c++', ['-static-libstdc++', '-o', program, join(programs, 'random-device.cpp')]);
  execFileSync('strip', ['-o', stripped, program]);
  using one = await simulate('run.sh', { args: ['sh', '-c', `${program}; ${stripped} >/dev/null`, folder.path] });
  using other = await simulate('run.sh', { args: ['sh', '-c', `${program}; ${stripped} >/dev/null`, folder.path] });
  expect(new Set(one.logs[0]?.match(/^\d+$/gm)).size).toBe(3);
  expect(other.logs).toEqual(one.logs);
  const isHidden = process.arch !== 'x64' || one.end.machine.processor === 'simulated';
  expect(one.end.unseededPrograms).toEqual(isHidden ? undefined : ['stripped']);
});
