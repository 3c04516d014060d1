import { expect, test } from 'vitest';
import { whyUnsettable } from './settable.ts';
import { parseQuorumSystem } from './systems/parse-quorum-system.ts';

const both = (side: unknown): object => ({ phase1: side, classic: side });
const zones = { a: ['n1', 'n2'], b: ['n3'], c: ['n4', 'n5'] };

test.each([
  [{ system: 'weighted', weights: [3, 3, 2], ...both(4) }, 'members'],
  [{ system: 'cardinality', nodes: 31, ...both(16) }, 'members'],
  [{ system: 'weighted', weights: [1, 1, 1, 0], ...both(2) }, 'weights'],
  [{ system: 'zones', zones, ...both({ zones: 2, members: 'majority' }) }, 'weights'],
  [{ system: 'cardinality', nodes: 4, phase1: 3, classic: 2 }, 'sizes'],
  [{ system: 'cardinality', nodes: 3, ...both(2), fast: 3 }, 'sizes'],
])('%j needs a system that can set %s', (json, needed) => {
  const kinds = ['members', 'weights', 'sizes'] as const;
  expect(kinds.find((settable) => whyUnsettable(parseQuorumSystem(json), { settable }) === null)).toBe(needed);
});
