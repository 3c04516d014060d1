import { expect } from 'vitest';
import type { Exploration, MutantReport, VariantExploration } from '#cluster-node/simulator';
import { test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';

// The long tests have a part of the mutants, and smaller scopes.

test('random scenarios convict every mutant, and never the correct node', async ({ shell }) => {
  const tried = await ballotproof(shell, ['mutants', '--swarm', '--json']);
  const { mutants, medianSeeds, survived, accused } = expectJson<MutantReport>(tried);
  expect([tried.status, survived, accused]).toEqual([0, [], []]);
  expect(medianSeeds).toBeLessThan(50);
  const seeds = mutants.map(({ swarm }) => swarm?.byEverybody.seeds ?? Number.POSITIVE_INFINITY);
  expect(Math.max(...seeds), 'most seeds').toBeLessThanOrEqual(5000);
});

test.for([
  '--nodes 4 --phase1 3 --classic 2 --fast 3 --rounds 2',
  '--nodes 3 --phase1 3 --classic 1 --fast 2 --rounds 3 --crashes 1',
])('%s is explored completely without a violation', async (scope, { shell }) => {
  const explored = await ballotproof(shell, ['explore', ...scope.split(' '), '--json']);
  const { end, violation } = expectJson<Exploration>(explored);
  expect([end, explored.status], violation?.message).toEqual(['complete', 0]);
});

// docs/paxos/variants.md has their sizes.
test.for([
  'rounds-by-value --rounds 4',
  'revision-c --quorums 3/3/1/2 --plan recovery,owner,owner',
  'selection-by-quorums --quorums 3/3/1/2 --plan recovery,recovery,owner',
  'revision-c --rounds 4',
  'selection-by-quorums --rounds 4',
  'mixture --rounds 3 --quorums 3/3/1/2',
])('the variant %s is explored completely, and reaches its situations', async (scope, { shell }) => {
  const explored = await ballotproof(shell, ['explore', '--variant', ...scope.split(' '), '--json']);
  const { end, situations } = expectJson<VariantExploration>(explored);
  const unreached = Object.keys(situations).filter((name) => situations[name] !== true);
  expect([end, unreached, explored.status]).toEqual(['complete', [], 0]);
});
