import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { runFiles } from '#harness/stored';
import { compiledLedger } from '../cluster/simulated/testing/ledger.ts';
import { programs, simulate } from '../cluster/simulated/testing/simulate.ts';
import { Coverage } from './coverage.ts';
import { coverageLines } from './coverage-report.ts';

const jacoco = ['org.jacoco.core', 'asm-all'].map((name) => `/usr/share/java/${name}.jar`).join(':');

describe('coverage of a program in Java', { tags: ['simulator', 'python3', 'jdk'] }, () => {
  const { folder, classes, command } = compiledLedger();
  const lcov = join(folder, 'all.lcov');
  const linesOf = (text: string): readonly string[] => text.match(/^DA:.*/gm) ?? [];
  beforeAll(() => void vi.stubEnv('XDG_CACHE_HOME', folder));
  afterAll(() => void vi.unstubAllEnvs());

  test('finds the lines that JaCoCo finds, also in a node that is killed', { tags: ['jacoco'] }, async () => {
    const coverage = new Coverage();
    const jar = join(folder, 'ledger.jar');
    execFileSync('jar', ['--create', '--file', jar, '--main-class', 'demo.store.Ledger', '-C', classes, '.']);
    const args = ['--call', 'watch', '1000', '100', ...command('-jar', jar)];
    using killed = await simulate('java_runs.py', { args, coverage: coverage.option });
    // The first snapshot comes after two seconds.
    const timesNs = coverage.add(runFiles(killed.directory));
    expect(Math.round(((timesNs.at(-1) ?? 0) - (timesNs[0] ?? 0)) / 1e9)).toBe(2);
    using again = await simulate('java_runs.py', { args, coverage: coverage.option });
    expect([again.end.hash, coverage.add(runFiles(again.directory))]).toEqual([killed.end.hash, []]);

    // The same classes in a folder are the same program. Only the last three lines of `main` are new.
    using ended = await simulate('java_runs.py', {
      args: ['--call', 'watch', '20', '0', ...command()],
      coverage: coverage.option,
    });
    expect(coverage.add(runFiles(ended.directory))).toHaveLength(3);
    expect(coverageLines(coverage.report(lcov) ?? { programs: [], lcov })).toEqual([
      expect.stringMatching(/^Code of Ledger: \d\d % of \d\d lines ran\.$/),
      '  Never ran: Ledger.Repair.mend (3 lines), Ledger.compareTo (2 lines), Ledger.Repair.<init> (1 line).',
    ]);
    const withJacoco = [
      '-XX:TieredStopAtLevel=1',
      '-cp',
      jacoco,
      join(programs, 'JacocoLines.java'),
      classes,
      folder,
      '20',
      '0',
      '0',
    ];
    const theirs = execFileSync('java', withJacoco, { encoding: 'utf8' });
    expect(readFileSync(lcov, 'utf8')).toMatch(/^SF:demo\/store\/Ledger\.java\n/);
    expect(linesOf(readFileSync(lcov, 'utf8'))).toEqual(linesOf(theirs));
  });
});
