import { describe, expect, test } from 'vitest';
import { paxosEvidence } from './paxos-evidence.ts';
import type { PaxosFacts } from './paxos-facts.ts';
import { paxosFindings } from './paxos-findings.ts';

const good: PaxosFacts = {
  setting: { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 },
  journalProblems: [],
  protocol: { fast: 500, classic: 450, collisions: 5, recoveries: 5, picks: { K1: 3 } },
  tight: { classic: 5, fast: 3, wanted: ['classic', 'fast'], impossible: [] },
  quorumChanges: { count: 0, decided: 0 },
};
const nothingFast = { ...good.protocol, fast: 0 };

describe('a run of the built-in node', () => {
  test.each<readonly [string, Partial<PaxosFacts>, string]>([
    [
      'missing or damaged journal',
      { journalProblems: [{ node: 'n1', problem: 'there is none' }] },
      'agreement cannot be checked without the journal of n1: there is none',
    ],
    [
      'no fast decision although fast rounds are on',
      { protocol: nothingFast },
      'fast rounds are on (N=3 L=2 R=2 F=3), but nothing was decided in a fast round',
    ],
    [
      'no tight event although quorum faults were asked for',
      { tight: { ...good.tight, fast: 0 } },
      'no decision of a fast round came as close to being lost as N=3 L=2 R=2 F=3 permits, so the setting was not tested at its bound',
    ],
  ])('proves too little with: %s', (row, changes, sentence) => {
    expect(paxosFindings({ ...good, ...changes })).toEqual([{ row, verdict: 'unknown', sentence }]);
  });

  test('needs no fast decision if fast rounds are off, and no tight event unless requested', () => {
    expect(paxosFindings(good)).toEqual([]);
    const setting = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: null } as const;
    expect(paxosFindings({ ...good, setting, protocol: nothingFast })).toEqual([]);
    const tight = { classic: 3, fast: 0, wanted: ['classic'], impossible: ['fast'] } as const;
    expect(paxosFindings({ ...good, tight })).toEqual([]);
  });
});

test('the evidence reports how often the quorums changed', () => {
  const quorumChanges = { count: 4, decided: 70 };
  expect(paxosEvidence({ ...good, quorumChanges })).toContain(
    'The quorums were changed 4 times, and 70 instances were decided with quorums other than N=3 L=2 R=2 F=3.',
  );
});

test('the evidence reports what cannot be tested with a setting', () => {
  const sentence =
    'With N=3 L=2 R=2 F=3 no decision of a fast round can be hidden from the next leader, so none was tested at its bound.';
  const evidence = (fast: number, impossible: readonly 'fast'[]): readonly string[] =>
    paxosEvidence({ ...good, tight: { classic: 5, fast, wanted: ['classic'], impossible } });
  expect(evidence(0, ['fast'])).toContain(sentence);
  expect(evidence(0, [])).not.toContain(sentence);
  expect(evidence(1, ['fast']), 'it happened all the same').not.toContain(sentence);
});
