import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { programs, simulate } from './testing/simulate.ts';

describe('stalls in code', { tags: ['simulator', 'python3', 'cc'] }, () => {
  const [none, some] = ['lost 0, child 0', expect.stringMatching(/^lost [1-9]\d*, child 0$/)];
  let folder = '';
  const built = (name: string, source: string, ...flags: readonly string[]): string => {
    execFileSync('cc', ['-O0', '-pthread', '-o', join(folder, name), join(programs, source), ...flags]);
    return join(folder, name);
  };

  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'ballotproof-counter-'));
    vi.stubEnv('XDG_CACHE_HOME', folder);
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  test('find a missing lock, spare the correct program, and repeat', async () => {
    built('counter-stripped', 'counter.c', '-s');
    const options = { args: ['--call', 'count_with_stalls', built('counter', 'counter.c')] };
    using run = await simulate('whole_runs.py', options);
    const [places, results] = run.logs.map((log) => log.trimEnd().split('\n'));
    expect(results).toEqual([none, some, some, none, none]);
    const [named, unnamed] = [/^on n2 in (?:count|store)$/, /^on n2 in 0x\w+$/].map((one) =>
      expect.stringMatching(one),
    );
    expect(places).toEqual(['None', named, unnamed, named]);

    using again = await simulate('whole_runs.py', options);
    expect([again.end.hash, again.logs]).toEqual([run.end.hash, run.logs]);
  });

  test('let no thread wait in a run without holds, not even at a call', async () => {
    built('counter-stripped', 'counter.c', '-s');
    const args = ['--call', 'count_with_stalls', built('counter', 'counter.c')];
    using run = await simulate('whole_runs.py', { args, holds: { most: 0 } });
    expect(run.logs[0]).toBe('None\n'.repeat(4));
  });

  test('reach a shared library, and leave its memory alone after dlclose', async () => {
    const files = [built('loader', 'loader.c', '-ldl'), built('libcounter.so', 'counter.c', '-shared', '-fPIC')];
    using run = await simulate('whole_runs.py', { args: ['--call', 'count_in_library', ...files] });
    expect(run.logs[1]?.trimEnd().split('\n')).toEqual([some, 'changed 0']);
  });
});
