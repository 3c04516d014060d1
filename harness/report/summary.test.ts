import { expect, test } from 'vitest';
import type { OperationSummary } from '#checker';
import { paxosTest } from '#cluster-node/system';
import { type AskedPaxosRun, preparePaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { evidenceOf } from '../judge/evidence.ts';
import { combinedVerdict } from '../judge/proofs.ts';
import type { RunFacts } from '../judge/run-facts.ts';
import { factsOfAGoodRun, goodWindow } from '../judge/testing/facts-of-a-good-run.ts';
import { findings } from '../judge/verdict-table.ts';
import { causeOf } from './cause/cause.ts';
import { reproduceLine } from './reproduce-line.ts';
import { type Reader, summaryText } from './summary.ts';

const latency = { p50Ms: 8.04, p99Ms: 120, maxMs: 900 };
const total = { ok: 950, fail: 40, info: 10 };
const summary: OperationSummary = { total, latency, byFunction: { read: { counts: total, latency } } };

function text(changes: Partial<RunFacts> = {}, asked: Partial<AskedPaxosRun> = {}, reader: Reader = 'file'): string {
  const facts = factsOfAGoodRun(changes);
  const found = findings(facts);
  const verdict = combinedVerdict(found);
  const judgement = {
    verdict,
    exitStatus: 0,
    findings: found,
    proved: [],
    evidence: evidenceOf(facts, summary),
    plan: preparePaxosRun('register', { seed: '7', nodes: '3', ...asked }),
    facts,
    summary,
  };
  const cause = causeOf(judgement, { ops: [], logs: null, needed: null });
  const reproduce = reproduceLine(paxosTest(judgement.plan), '3f2c1aa');
  return summaryText(judgement, { directory: '/runs/7', reproduce, cause }, reader);
}

test('only the file has a very long command', () => {
  const asked = { nemesis: Array.from({ length: 100 }, () => 'kill').join(), timeLimit: '1000' };
  expect(text({}, asked, 'log')).toMatch(/^Reproduce: npx ballotproof replay \/runs\/7$/m);
  expect(text({}, asked, 'file')).toContain(asked.nemesis);
});

test('a valid run opens with its verdict, shows its evidence and ends with the reproduce command', () => {
  const lines = text().trimEnd().split('\n');
  expect(lines[0]).toBe('VALID: all guarantees held, and the faults took effect.');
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

test('a log gets the verdict, what was checked and the paths, and only the file gets the tables', () => {
  const short = text({}, {}, 'log');
  expect(short).toContain('Faults that took effect: 1 of 1');
  expect(short).toMatch(/^Files: \/runs\/7\nTables: \/runs\/7\/summary.txt\nReproduce: npx ballotproof run /m);
  expect(short).not.toMatch(/^(Operations|Fault windows|Coverage)$/m);
  expect(text()).toMatch(/^Operations$[^]*^Fault windows$[^]*^Coverage$/m);
});
