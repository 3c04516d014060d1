import { expect, test } from 'vitest';
import type { RunFacts } from '#harness/judge';
import type { AskedPaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { goodWindow } from '../judge/testing/facts-of-a-good-run.ts';
import { summaryText } from './summary.ts';
import { summarizedRun } from './testing/summarized-run.ts';

function text(changes: Partial<RunFacts> = {}, asked: Partial<AskedPaxosRun> = {}): string {
  const { judgement, parts } = summarizedRun(changes, asked);
  return summaryText(judgement, parts);
}

test('a valid run opens with its verdict, shows its evidence and ends with the reproduce command', () => {
  const lines = text().trimEnd().split('\n');
  expect(lines[0]).toBe('VALID: 1 of 1 promise was tested and held, and the faults took effect.');
  expect(lines[1]).toContain('register with fast-flexible, N=3 L=2 R=2 F=3, on process, seed 7');
  expect(lines).toContain('  - kill: 1 of 1 faults took effect, and 200 operations succeeded during them.');
  expect(lines).toContain('  - A stale read planted in a copy of this history was detected.');
  expect(lines.at(-1)).toMatch(
    /^Reproduce: npx ballotproof run register .* --seed 7 {3}# at Ballotproof commit 3f2c1aa$/,
  );
});

test('link delays are reported', () => {
  expect(text({}, { linkDelay: '5' })).toContain(', on process, links 5 ms slower, seed 7');
});

test('a violation comes first, even if evidence is missing', () => {
  const convicted = text({ final: null, alarms: [{ node: 'n2', message: 'two values' }] });
  expect(convicted).toMatch(/^INVALID: n2 raised an alarm: two values\n/);
  expect(convicted).toContain('Consequences\n  - the run ended before the final reads');
});

test('an unknown run reports what was missing', () => {
  expect(text({ final: null })).toMatch(/^UNKNOWN: the run ended before/);
});

test('an interrupted run is marked as interrupted', () => {
  expect(text({ isInterrupted: true })).toContain('seed 7 (interrupted: partial run checked)');
});

test('clock skews are reported, with the lease reads served during them', () => {
  const clocks = { greatestSkews: [{ node: 'n2', wallMs: -1250, monotonicMs: 3 }], leaseReads: 812 };
  const reported = text({ clocks });
  expect(reported).toContain('  - 812 lease reads were served in windows with confirmed clock skew.');
  expect(reported).toMatch(/^ {2}n2 +-1250 +3$/m);
});

test('each fault window is a row with its fault, its evidence and the client results', () => {
  const windows = [
    goodWindow(),
    goodWindow({ number: 2, kind: 'pause', text: 'pause n3', targets: 'n3', prediction: 'cannot' }),
  ];
  const rows = text({ windows })
    .split('\n')
    .filter((line) => /^ {2}\d/.test(line));
  expect(rows).toHaveLength(2);
  expect(rows[0]).toMatch(/1 +5 +10 +kill n2 +effective +must progress +200 +0 +0 +100, 100 +n2$/);
  expect(rows[1]).toContain('cannot progress');
});

test('the file has the tables, and a command however long it is', () => {
  const nemesis = Array.from({ length: 100 }, () => 'kill').join();
  expect(text()).toMatch(/^Operations$[^]*^Fault windows$[^]*^Coverage$/m);
  expect(text({}, { nemesis, timeLimit: '1000' })).toContain(nemesis);
});

test('a long value is shortened, and the summary says where it is', () => {
  const reported = text({ alarms: [{ node: 'n2', message: `lost ${'7'.repeat(100_000)} at the restart` }] });
  expect(reported.length).toBeLessThan(5000);
  expect(reported).toMatch(/lost 7+ … \(\d+ characters left out\) … 7+ at the restart.*check --json/);
});
