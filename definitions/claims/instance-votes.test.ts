import { expect, test } from 'vitest';
import type { JournalClaim } from '#checker';
import { quorumFamily } from '#quorums';
import { instanceAtFault, instanceVotes } from './instance-votes.ts';

const quorums = { kind: 'cardinality', nodes: 3, phase1: 1, classic: 2, fast: null } as const;
const nodes = ['n1', 'n2', 'n3'];
const vote = (round: number, value: string, instance = 7): JournalClaim => {
  return { kind: 'vote', record: 1, instance, round, roundKind: 'classic', value };
};

test('the votes of an instance are shown by round, with the value that a quorum chose', () => {
  const records = [[vote(1, 'x'), vote(2, 'y')], [vote(1, 'x')], [vote(2, 'y'), vote(2, 'x'), vote(1, 'z', 8)]];
  const journals = nodes.map((node, place) => ({ node, state: 'complete' as const, records: records[place] ?? [] }));
  const events = [{ kind: 'applied', instance: 7, value: 'x' }] as const;
  const run = {
    nodes,
    family: quorumFamily(quorums),
    journals,
    traces: [{ node: 'n1', state: 'complete' as const, events }],
  };
  expect(instanceVotes(7, { ...run, roundText: (round) => `round ${round}` }, quorums)).toEqual({
    heading: 'Instance 7: the votes on disk, with N=3 L=1 R=2',
    rows: [
      ['', 'n1', 'n2', 'n3', 'chosen'],
      ['round 1', 'A', 'A', '-', 'A'],
      ['round 2', 'B', '-', 'B, A', 'B'],
      ['executed', 'A', '-', '-', ''],
    ],
    notes: ['A: x', 'B: y', expect.stringMatching(/^These quorums are unsafe.* L \+ R > N/)],
  });
});

test('the offending instance is the first one that a violation names', () => {
  const violations = [
    { sentence: 'n1 lost its promise of instance 3.' },
    { sentence: 'Instance 12: two values', instance: 12 },
  ];
  const verdict = { kind: 'invalid', evidence: [], details: { violations } } as const;
  expect(instanceAtFault([{ checker: 'agreement', verdict }], [])).toEqual({
    instance: 12,
    sentence: 'Instance 12: two values',
  });
  expect(instanceAtFault([], [{ node: 'n1', message: 'a no-op is sent, instance 4' }])).toEqual({
    instance: 4,
    sentence: 'n1 raised an alarm: a no-op is sent, instance 4',
  });
  expect(instanceAtFault([], [])).toBeNull();
});
