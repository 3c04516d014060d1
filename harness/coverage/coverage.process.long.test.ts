import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { runFiles } from '#harness/stored';
import { programs, type Simulated, simulate } from '../cluster/simulated/testing/simulate.ts';
import { Coverage } from './coverage.ts';
import { coverageLines } from './coverage-report.ts';
import { mergedCoverage } from './saved-coverage.ts';

describe('coverage of a C program', { tags: ['simulator', 'python3', 'cc'] }, () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-covered-'));
  const lcov = join(folder, 'all.lcov');
  const build = (name: string, source: string, ...flags: readonly string[]): void =>
    void execFileSync('cc', ['-pthread', ...flags, '-o', join(folder, name), join(programs, source)]);
  const run = (name: string, coverage?: Coverage): Promise<Simulated> =>
    simulate('whole_runs.py', { args: ['--call', 'serve', join(folder, name)], coverage: coverage?.option });
  const added = async (name: string, coverage: Coverage): Promise<readonly number[]> => {
    using covered = await run(name, coverage);
    return coverage.add(runFiles(covered.directory));
  };
  const output = 'sum 31, blocked 1\nsum 31, blocked 1\nchild 2\n';

  beforeAll(() => {
    vi.stubEnv('XDG_CACHE_HOME', folder);
    build('lines', 'covered.c', '-O0', '-g');
  });
  afterAll(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });

  test('leaves the run as it is, and finds the lines that gcov finds', async () => {
    const coverage = new Coverage();
    using plain = await run('lines');
    using covered = await run('lines', coverage);
    expect([covered.end.hash, covered.logs[0]]).toEqual([plain.end.hash, output]);
    const timesNs = coverage.add(runFiles(covered.directory));
    // The child sleeps for half a second.
    expect(Math.round(((timesNs.at(-1) ?? 0) - (timesNs[0] ?? 0)) / 1e8)).toBe(5);
    expect(coverageLines(coverage.report(lcov) ?? { programs: [], lcov })).toEqual([
      expect.stringMatching(/^Code of lines: 8\d % of \d\d lines ran\.$/),
      '  Never ran: never_called (6 lines).',
    ]);

    build('counted', 'covered.c', '-O0', '--coverage');
    execFileSync(join(folder, 'counted'));
    const gcov = execFileSync('gcov', ['--stdout', 'counted-covered.gcda'], { cwd: folder, encoding: 'utf8' });
    // A label has no instruction.
    const theirs = Array.from(
      gcov.matchAll(/^ *(#####|\d+)\*?: *(\d+):(?! *(?:case|default)\b)/gm),
      ([, count, line]) => `DA:${line},${Number(count !== '#####')}`,
    );
    const ours = readFileSync(lcov, 'utf8').split('\n');
    expect(theirs.length).toBeGreaterThan(50);
    expect(theirs.filter((line) => !ours.includes(line)).length).toBeLessThan(0.05 * theirs.length);
  });

  test('goes on from what was saved, and starts anew with another build', async () => {
    const first = new Coverage();
    using one = await run('lines', first);
    using other = await run('lines', first);
    expect(first.add(runFiles(other.directory))).not.toEqual([]);
    expect(first.add(runFiles(one.directory))).toEqual([]);

    const second = new Coverage(JSON.parse(JSON.stringify(mergedCoverage(first.save(), { damaged: true }))));
    expect(await added('lines', second)).toEqual([]);
    expect(second.report(lcov)).toEqual(first.report(lcov));

    build('blocks', 'covered.c', '-O2');
    expect(await added('blocks', second)).not.toEqual([]);
    expect(second.report(lcov)?.programs).toMatchObject([{ name: 'blocks', unit: 'block' }, { name: 'lines' }]);
  });

  test('finds the server of a container, and not the tools that its script runs', async () => {
    const coverage = new Coverage();
    const sources = { image: '/', programs: folder };
    using covered = await simulate('mounts.py', {
      args: ['--call', 'serve_in_container'],
      sources,
      coverage: coverage.option,
    });
    coverage.add(runFiles(covered.directory));
    expect([covered.logs[1], coverage.report(lcov)?.programs]).toMatchObject([
      output,
      [{ name: 'lines', unit: 'line' }],
    ]);
  });

  test('says why a program has none', async () => {
    build('bare', 'covered.c', '-O2', '-s', '-static');
    const coverage = new Coverage();
    expect(await added('bare', coverage)).toEqual([]);
    expect(coverage.report(lcov)).toEqual({
      programs: [{ name: 'bare', obstacle: 'is stripped, so its code cannot be told from the standard library in it' }],
      lcov: null,
    });
  });

  test('does not move the stalls in code', async () => {
    build('counter', 'counter.c', '-O0', '-g');
    build('counter-stripped', 'counter.c', '-O0', '-s');
    const args = ['--call', 'count_with_stalls', join(folder, 'counter')];
    using plain = await simulate('whole_runs.py', { args });
    using covered = await simulate('whole_runs.py', { args, coverage: new Coverage().option });
    expect([covered.end.hash, covered.logs]).toEqual([plain.end.hash, plain.logs]);
    expect(readFileSync(runFiles(covered.directory).coverage, 'utf8').match(/"addresses":\[-?\d/g)).toHaveLength(2);
  });

  test('breaks the program if the supervisor leaves SIGTRAP as the kernel has reset it', async () => {
    vi.stubEnv('NODE_OPTIONS', `--import=${pathToFileURL(join(programs, '../sabotage.ts')).href}`);
    vi.stubEnv('BALLOTPROOF_SABOTAGE', 'restoreTrapAction(thread);');
    onTestFinished(() => void vi.stubEnv('BALLOTPROOF_SABOTAGE', undefined));
    using covered = await run('lines', new Coverage());
    expect(covered.logs[0]).toContain('blocked 0');
  });
});
