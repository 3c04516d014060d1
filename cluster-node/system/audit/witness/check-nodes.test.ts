import { expect, test } from 'vitest';
import type { JournalClaims } from '#checker';
import { checkNodes } from './check-nodes.ts';

const plan = {
  nodes: ['n1', 'n2'],
  protocol: 'classic',
  quorums: { kind: 'cardinality', nodes: 2, phase1: 2, classic: 1, fast: null },
  unsafeQuorums: false,
  onBrokenPick: 'stop',
  reads: 'log',
  mutant: null,
} as const;

const journalOf = (node: string, writer: string): JournalClaims => ({
  node,
  state: 'complete',
  records: [{ record: 0, kind: 'start', node: writer, promised: 0, votes: 0 }],
});

test('a node with a journal written by another node is reported', () => {
  const check = (journals: readonly JournalClaims[]): readonly string[] =>
    checkNodes({ plan, nodes: [], files: [], journals, faults: [], hasAlarm: false });
  expect(check([journalOf('n1', 'n1'), journalOf('n2', 'n2')])).toEqual([]);
  expect(check([journalOf('n1', 'n2'), journalOf('n2', 'n1')])).toEqual([
    'the journal of n1 was written by n2',
    'the journal of n2 was written by n1',
  ]);
});
