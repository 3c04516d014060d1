import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { simulate } from '../../environments/simulated/testing/simulate.ts';
import { runFiles } from '../../run/run-store.ts';
import { Coverage, reachedIn } from '../coverage.ts';
import { Change } from './change.ts';
import { changeLines } from './change-report.ts';

describe('the change between two builds', { tags: ['simulator', 'python3', 'cc', 'x64'], timeout: 300_000 }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-change-'));
  const env = { ...process.env, CGO_ENABLED: '0' };

  function built(command: string, version: 'old' | 'new'): string {
    const [tool = '', ...flags] = command.split(' ');
    const [cwd, file] = [mkdtempSync(join(folder, version)), tool === 'go' ? 'changed.go' : 'changed.c'];
    const both = readFileSync(join(import.meta.dirname, 'testing', file), 'utf8');
    writeFileSync(join(cwd, file), both.replaceAll(/«([^¦]*)¦([^»]*)»/g, version === 'old' ? '$1' : '$2'));
    execFileSync(tool, [...flags, '-o', 'kv', join(cwd, file)], { cwd, env });
    return join(cwd, 'kv');
  }

  async function report(old: string, now: string, runs = 1): Promise<readonly string[]> {
    using change = new Change();
    await change.baselineOption({ kind: 'program', name: 'kv', path: old, file: old }, new AbortController().signal);
    const coverage = new Coverage();
    coverage.change = change;
    for (let count = 0; count < runs; count++) {
      using run = await simulate('whole_runs.py', { args: ['--call', 'serve', now], coverage: coverage.option });
      coverage.add(runFiles(run.directory));
      change.add(reachedIn(runFiles(run.directory)));
    }
    return coverage.report(`${now}.lcov`)?.changes?.flatMap((one) => changeLines(one, 9)) ?? [];
  }

  const changed = (command: string, runs?: number) => report(built(command, 'old'), built(command, 'new'), runs);

  beforeAll(() => void vi.stubEnv('XDG_CACHE_HOME', folder));
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  test.each(['-O0', '-O1 -g -fno-pie -static', '-O2 -g', '-O2 -g -fno-pie -no-pie'])(
    'is exact in C with %s',
    async (flags) => {
      expect(await changed(`cc ${flags}`)).toEqual([
        'Change of kv: 1 of 4 changed functions ran.',
        '  Untested: fresh (new), inlined, uncalled.',
        '  Ran: called (1 run).',
        '  Removed: gone.',
      ]);
    },
  );

  test.for(['go build', 'go build -ldflags=-s'])('is exact after %s', { tags: ['go'] }, async (command) => {
    expect((await changed(command)).slice(1, 4)).toEqual([
      '  Untested: main.(*store).uncalled, main.fresh (new), main.inlined.',
      '  Ran: main.called (1 run).',
      '  Removed: main.gone.',
    ]);
  });

  test.for([
    ['cc -O2 -g', 'called', 'changed.c:15'],
    ['go build', 'main.called', 'changed.go:20'],
  ])('tells which changed line a node has run after %s', { tags: ['go'] }, async ([command = '', ...expected]) => {
    const { signal } = new AbortController();
    const [old, now] = [built(command, 'old'), built(command, 'new')];
    using change = new Change();
    await change.baselineOption({ kind: 'program', name: 'kv', path: old, file: old }, signal);
    const coverage = new Coverage();
    coverage.change = change;
    await coverage.option({ kind: 'program', name: 'kv', path: now, file: now }, signal);
    using run = await simulate('whole_runs.py', {
      args: ['--call', 'serve', now],
      coverage: change.watching('n1', -1e12),
    });
    const hit = change.hitsIn(reachedIn(runFiles(run.directory)))?.findLast(({ is }) => is === 'changed');
    expect([hit?.name, `${basename(hit?.file ?? '')}:${hit?.line}`]).toEqual(expected);
  });

  test('does not call a function untested that may have run inlined, and counts every run', async () => {
    expect((await changed('cc -O2', 2)).slice(1)).toEqual([
      '  Untested: fresh (new), same, uncalled.',
      '  May have run inlined: called.',
      '  Ran: main (2 runs).',
      '  Removed: gone.',
      '  Without debug information, a change in an inlined function counts for its caller.',
    ]);
  });

  test('is empty for the same source in another folder', async () => {
    expect(await report(built('cc -O2 -g', 'old'), built('cc -O2', 'old'))).toEqual([
      'Change of kv: none of its functions differs from the baseline.',
    ]);
  });

  test('is not known if a build is stripped', async () => {
    expect(await report(built('cc -s', 'old'), built('cc', 'new'))).toEqual([
      'The changed functions of kv are not known: it has a baseline that is stripped, so its functions have no names.',
    ]);
  });
});
