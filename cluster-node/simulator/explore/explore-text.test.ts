import { expect, it } from 'vitest';
import { paxosRules } from '#cluster-node';
import { unwrapped } from '#foundation';
import type { Exploration } from './explore.ts';
import { type ExploreScope, messagesThatChoose } from './explore-scope.ts';
import { explorationText } from './explore-text.ts';

const scope: ExploreScope = {
  system: { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 },
  rules: paxosRules,
  rounds: [{ node: 0, kind: 'fast' }],
  numbers: null,
  homes: [0, 1],
  crashes: 1,
  instances: 1,
  reduces: true,
  delivered: new Set(messagesThatChoose),
};
const found: Exploration = {
  end: 'complete',
  violation: null,
  orders: 6,
  states: 10,
  transitions: 20,
  localStates: 5,
  depth: 3,
  tableBytes: 1,
};

function textOf(of: ExploreScope, exploration: Exploration = found): string {
  return explorationText(of, exploration, { ms: 100, rssMB: 50 });
}

it('the report lists excluded messages and how collisions are recovered', () => {
  expect(textOf(scope)).toContain(
    'forward, chosen, nack, heartbeat, learn, heartbeat replies, read messages (never delivered)',
  );
  expect(textOf(scope)).toContain('a leader recovers its fast round on request');
  expect(textOf({ ...scope, delivered: new Set(['phase1a']) })).toContain('phase1b, phase2a, phase2b');
  expect(unwrapped(textOf({ ...scope, rounds: [{ node: 0, kind: 'classic' }] }))).toContain(
    'recovery of collisions within the fast round',
  );
});

it('the report says whether equivalent states were merged', () => {
  expect(textOf(scope)).toContain('equivalent states are merged');
  expect(textOf({ ...scope, reduces: false })).toContain('nothing: every order of events is tried');
  expect(textOf({ ...scope, instances: 2 })).toMatch(
    /reduced {5}reports and votes are counted once they complete a quorum/,
  );
});

it('the report says if the path to a violation is unknown', () => {
  const violation = { judge: 'agreement', message: 'two values', path: [] };
  expect(textOf(scope, { ...found, end: 'violation', violation })).toContain('path unknown');
});
