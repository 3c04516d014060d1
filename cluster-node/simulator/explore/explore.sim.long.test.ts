import { describe, expect, it } from 'vitest';
import { mutantNamed, mutants, paxosRules } from '#cluster-node';
import { setInvariants } from '#foundation';
import type { QuorumSystem } from '#quorums';
import { parseScenario, runScenario, scenarioText } from '../scenario/index.ts';
import { type Exploration, explore } from './explore.ts';
import { type ExploreScope, messagesThatChoose } from './explore-scope.ts';
import { pathScenario } from './path-scenario.ts';

const threeByTwo: QuorumSystem = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: null };
const twoClassic: ExploreScope['rounds'] = [
  { node: 0, kind: 'classic' },
  { node: 1, kind: 'classic' },
];
const fastThenClassic: ExploreScope['rounds'] = [
  { node: 0, kind: 'fast' },
  { node: 1, kind: 'classic' },
];

const small: ExploreScope = {
  system: threeByTwo,
  rules: paxosRules,
  rounds: twoClassic,
  homes: [0, 1],
  numbers: null,
  crashes: 0,
  instances: 1,
  reduces: true,
  delivered: new Set(messagesThatChoose),
};

function explored(scope: ExploreScope, statesMax = 2_000_000): Exploration {
  setInvariants(false);
  try {
    return explore(scope, { statesMax, shouldStop: () => false, progress: () => undefined });
  } finally {
    setInvariants(true);
  }
}

function broken(name: string, rounds: ExploreScope['rounds']): Exploration {
  const mutant = mutantNamed(name);
  const { system, rules } = mutant;
  return explored({ ...small, system, rules, rounds, crashes: 1, reduces: false });
}

describe('two classic rounds on three nodes', () => {
  it('are explored completely, without a violation', () => {
    const found = explored(small);
    expect(found).toMatchObject({ end: 'complete', violation: null });
    expect(found).toMatchObject({ orders: 2 });
    expect(found.states).toBeGreaterThan(500);
  });

  it('give the same result every time', () => {
    expect(explored(small)).toEqual(explored(small));
  });

  it('stop at the maximum number of states', () => {
    expect(explored(small, 500).end).toBe('states');
  });

  it('stop on request', () => {
    const limits = { statesMax: 1e6, shouldStop: () => true, progress: () => undefined };
    expect(explore(small, limits).end).toBe('stopped');
  });
});

it('a fast round followed by a classic round takes fewer than 30,000 states', () => {
  const system: QuorumSystem = { kind: 'cardinality', nodes: 3, phase1: 2, classic: 2, fast: 3 };
  const found = explored({ ...small, system, rounds: fastThenClassic });
  expect(found).toMatchObject({ end: 'complete', violation: null });
  expect(found.states).toBeLessThan(30_000); // 23,448 states; many times more if a reduction stops working
});

describe('quorums that do not intersect', () => {
  it('are caught, with the shortest path to two chosen values', () => {
    const system: QuorumSystem = { kind: 'cardinality', nodes: 3, phase1: 1, classic: 2, fast: null };
    const { end, violation } = explored({ ...small, system });
    expect(end).toBe('violation');
    expect(violation?.path.length).toBeLessThan(10);
  });
});

describe('a broken protocol', () => {
  it.each([
    ['forgetful-promise', twoClassic, 'durability'],
    ['unsynced-vote', fastThenClassic, 'durability'],
    ['stale-accept', twoClassic, 'regression'],
    ['double-vote', fastThenClassic, 'regression'],
    ['one-empty-report-frees', twoClassic, 'picking'],
    ['own-value-first', twoClassic, 'picking'],
    ['phase1-too-small', twoClassic, 'picking'],
    ['classic-too-small', twoClassic, 'agreement'],
    ['fast-too-small', fastThenClassic, 'agreement'],
    ['fast-counted-as-classic', fastThenClassic, 'agreement'],
    ['learner-ignores-value', fastThenClassic, 'agreement'],
    ['duplicate-report', twoClassic, 'picking'],
    ['amnesia', fastThenClassic, 'regression'],
    ['recovery-too-small', fastThenClassic, 'picking'],
    ['recovery-in-same-round', fastThenClassic, 'picking'],
    ['forgotten-instance-promise', fastThenClassic, 'durability'],
  ] as const)('%s is caught', (name, rounds, judge) => {
    expect(broken(name, rounds).violation?.judge).toBe(judge);
  });

  it.each([
    ['stale-accept', twoClassic],
    ['own-value-first', twoClassic],
    ['fast-too-small', fastThenClassic],
    ['recovery-too-small', fastThenClassic],
  ] as const)('%s is caught again when the path to its violation is replayed', (name, rounds) => {
    const { violation } = broken(name, rounds);
    const system = mutants.get(name)?.system ?? threeByTwo;
    const scenario = pathScenario(violation?.path ?? [], { system, mutant: name, because: 'found' });
    setInvariants(false);
    const outcome = runScenario(parseScenario(JSON.parse(scenarioText(scenario))));
    setInvariants(true);
    expect(outcome.violation?.judge).toMatch(/agreement|picking|regression/);
  });
});
