import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { programs, simulate } from './testing/simulate.ts';

test('stalls in code find a missing lock, spare the correct program, and repeat', {
  tags: ['simulator', 'python3', 'cc'],
}, async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-counter-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const program = join(folder, 'counter');
  for (const flags of [
    ['-o', program],
    ['-s', '-o', `${program}-stripped`],
  ])
    execFileSync('cc', ['-O0', '-pthread', ...flags, join(programs, 'counter.c')]);

  const options = { args: ['--call', 'count_with_stalls', program] };
  using run = await simulate('whole_runs.py', options);
  const [places, results] = run.logs.map((log) => log.trimEnd().split('\n'));
  const [none, some] = ['lost 0, child 0', expect.stringMatching(/^lost [1-9]\d*, child 0$/)];
  expect(results).toEqual([none, some, some, none, none]);
  const [named, unnamed] = ['on n2 at store of counter', expect.stringMatching(/^on n2 at 0x\w+ of counter-stripped$/)];
  expect(places).toEqual(['None', named, unnamed, named]);

  using again = await simulate('whole_runs.py', options);
  expect([again.end.hash, again.logs]).toEqual([run.end.hash, run.logs]);
});
