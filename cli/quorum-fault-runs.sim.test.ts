import { test } from 'vitest';
import { expectTightEvents } from './testing/expect-tight-events.ts';

test('a minute of quorum faults finds no violation and has both kinds of tight events', () =>
  expectTightEvents({ kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 }));
