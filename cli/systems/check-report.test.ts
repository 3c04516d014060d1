import { afterEach, expect, test, vi } from 'vitest';
import type { CheckFinding } from '#harness/doctor';
import { expectOneScreen, expectShortLines } from '../testing/screen-limits.ts';
import { CheckReport } from './check-report.ts';

afterEach(() => vi.restoreAllMocks());

function printed(findings: readonly CheckFinding[]): Readonly<Record<'stdout' | 'stderr', string>> {
  const written = { stdout: '', stderr: '' };
  for (const stream of ['stdout', 'stderr'] as const)
    vi.spyOn(process[stream], 'write').mockImplementation((text) => (written[stream] += String(text)) !== '');
  using report = new CheckReport('kv');
  for (const finding of findings) report.add(finding);
  report.end([{ items: ['1 problem.'] }]);
  return written;
}

const problem: CheckFinding = { kind: 'problem', text: 'kill: n1 did not come back' };
const fine = (count: number): readonly CheckFinding[] =>
  Array.from({ length: count }, (_, at) => ({ kind: 'ok', text: `action${at}: it took effect` }));

test('few findings are printed in their order', () => {
  expect(printed([problem, ...fine(1)])).toEqual({
    stdout: 'kv\n  PROBLEM  kill: n1 did not come back\n  ok       action0: it took effect\n1 problem.\n',
    stderr: '',
  });
});

test('the page of a violation gets a line of its own, so that it is never wrapped', () => {
  const page = `/${'folder/'.repeat(30)}report.html`;
  expect(printed([{ kind: 'violation', text: 'Stale read', page }]).stdout).toContain(`\nPage: ${page}\n`);
});

test('of many findings the answer keeps the problems, and the log has all', () => {
  const { stdout, stderr } = printed([problem, ...fine(25)]);
  expectOneScreen(stdout);
  expectShortLines(stderr);
  expect(stdout).toMatch(/ok +action0, action1,[^]*action24\n +PROBLEM +kill: n1 did not come back\n1 problem\.\n$/);
  expect(stderr).toContain('action24: it took effect');
});
