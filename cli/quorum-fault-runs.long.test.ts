import { test } from 'vitest';
import { type QuorumSystem, systemText } from '#quorums';
import { expectTightEvents } from './testing/expect-tight-events.ts';

const systems: readonly QuorumSystem[] = [
  { kind: 'cardinality', nodes: 9, phase1: 8, classic: 5, fast: 6 },
  { kind: 'grid', rows: 2, columns: 3, fastColumns: 2 },
  { kind: 'weighted', nodes: ['n1', 'n2', 'n3'], weights: [2, 1, 1], phase1: 3, classic: 2, fast: 3 },
];

test.each(systems.map((system) => [systemText(system), system] as const))(
  'a minute of quorum faults on %s finds no violation and has both kinds of tight events',
  (_, quorums) => expectTightEvents(quorums),
);
