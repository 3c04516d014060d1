import { test } from 'vitest';
import { expectTightEvents } from './testing/expect-tight-events.ts';

test('quorum faults find no violation and have both kinds of tight events', () =>
  expectTightEvents({ kind: 'cardinality', nodes: 5, phase1: 3, classic: 3, fast: 4 }, { timeLimit: '24' }));
