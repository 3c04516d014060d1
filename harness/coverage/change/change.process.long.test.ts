import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { runFiles } from '#harness/stored';
import { simulate } from '../../cluster/simulated/testing/simulate.ts';
import { Coverage, reachedIn } from '../coverage.ts';
import { Change } from './change.ts';
import { changeLines } from './change-report.ts';

describe('the change between two builds', {
  tags: ['simulator', 'python3', 'cc', 'c++', 'x64'],
  timeout: 300_000,
}, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-change-'));
  const env = { ...process.env, CGO_ENABLED: '0' };

  function built(command: string, version: 'old' | 'new', name = 'changed'): string {
    const [tool = '', ...flags] = command.split(' ');
    const [cwd, file] = [mkdtempSync(join(folder, version)), `${name}.${{ go: 'go', cc: 'c' }[tool] ?? 'cc'}`];
    const both = readFileSync(join(import.meta.dirname, 'testing', file), 'utf8');
    writeFileSync(join(cwd, file), both.replaceAll(/«([^¦]*)¦([^»]*)»/g, version === 'old' ? '$1' : '$2'));
    execFileSync(tool, [...flags.map((flag) => flag.replace('$PWD', cwd)), '-o', 'kv', join(cwd, file)], { cwd, env });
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
    return (
      coverage
        .report(`${now}.lcov`)
        ?.changes?.flatMap((one) => changeLines(one, 9))
        .filter((line) => !line.startsWith('  Lines')) ?? []
    );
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

  test.for(['cc -g', 'cc -g -O1 -static', 'cc -g -O2', 'c++ -g', 'c++ -g -O2', 'go build'])(
    'knows which guards test a failed call after %s',
    { tags: ['go'] },
    async (command) => {
      const [old, now] = [built(command, 'old', 'guards'), built(command, 'new', 'guards')];
      using change = new Change();
      await change.baselineOption({ kind: 'program', name: 'kv', path: old, file: old }, new AbortController().signal);
      const coverage = new Coverage();
      coverage.change = change;
      using run = await simulate('whole_runs.py', { args: ['--call', 'serve', now], coverage: coverage.option });
      const programs = reachedIn(runFiles(run.directory));
      coverage.add(runFiles(run.directory));
      change.add(programs);
      const isGo = command.startsWith('go');
      const source = readFileSync(
        join(now, '..', isGo ? 'guards.go' : command.startsWith('cc') ? 'guards.c' : 'guards.cc'),
        'utf8',
      ).split('\n');
      const lines =
        coverage.report(`${now}.lcov`)?.changes?.flatMap((one) => ('lines' in one && one.lines) || []) ?? [];
      expect(lines.map(({ line, mayHandleError }) => `${line} ${mayHandleError ? 'error' : 'other'}`)).toEqual(
        source.flatMap(
          (text, at) =>
            /\/\/ (\w+)$/
              .exec(text)
              ?.slice(1)
              .map((word) => `${at + 1} ${word}`) ?? [],
        ),
      );
      // The first changed line is in a function that never ran.
      const line = lines[0]?.guards?.[0]?.line ?? 0;
      expect(source[line - 1]).toMatch(/if \(?save\(/);
      const guard = change.guardsIn(programs).find(({ position }) => position?.line === line);
      expect(guard).toMatchObject({ failedCalls: [isGo ? 'main.save' : 'save'], hits: [expect.anything()] });
      const id = programs.find(({ isServer }) => isServer)?.id ?? '';
      change.add([{ id, isServer: true, addresses: change.marks(id), timesNs: [] }]);
      expect(change.guardsIn(programs)).toEqual([]);
    },
  );

  /** The changed lines whose state is not the one in their comment. */
  async function inexactLines(command: string): Promise<readonly string[]> {
    const [old, now] = [built(command, 'old', 'lines'), built(command, 'new', 'lines')];
    using change = new Change({ source: old, tested: now });
    await change.baselineOption({ kind: 'program', name: 'kv', path: old, file: old }, new AbortController().signal);
    const coverage = new Coverage();
    coverage.change = change;
    using run = await simulate('whole_runs.py', { args: ['--call', 'serve', now], coverage: coverage.option });
    coverage.add(runFiles(run.directory));
    change.add(reachedIn(runFiles(run.directory)));
    expect(change.passesRemoval(reachedIn(runFiles(run.directory)))).toBe(true);
    using oldRun = await simulate('whole_runs.py', { args: ['--call', 'serve', old], coverage: change.removalOption });
    change.addRemovals(reachedIn(runFiles(oldRun.directory)));
    const lines = coverage.report(`${now}.lcov`)?.changes?.flatMap((one) => ('lines' in one && one.lines) || []) ?? [];
    const source = readFileSync(join(now, '..', command.startsWith('go') ? 'lines.go' : 'lines.cc'), 'utf8');
    return source.split('\n').flatMap((text, at) => {
      const [expected, state] = [/\/\/ (\w+)$/.exec(text)?.[1], lines.find(({ line }) => line === at + 1)?.state];
      return state === expected ? [] : `${at + 1}: ${state}`;
    });
  }

  test('knows the state of each changed line without optimization', async () => {
    expect(await inexactLines('c++ -g -ffile-prefix-map=$PWD=.')).toEqual([]);
  });

  test.each(['-O2', '-Os -flto', '-O2 -gsplit-dwarf -ffile-prefix-map=$PWD=/build/kv'])(
    'is in doubt only about each changed line that %s may move or merge',
    async (flags) => {
      const inexact = await inexactLines(`c++ -g ${flags}`);
      expect(inexact.filter((line) => !/^(?:20|23|31|35|57): unknown$/.test(line))).toEqual([]);
    },
  );

  test('knows the state of each changed line in Go, but for a conditional move', { tags: ['go'] }, async () => {
    expect((await inexactLines('go build')).filter((line) => line !== '17: unknown')).toEqual([]);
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
      'The changed lines of kv are not known: it has a baseline that is stripped, so its functions have no names.',
    ]);
  });
});
