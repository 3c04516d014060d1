import { describe, expect, test } from 'vitest';
import { sizes } from '#cluster-node';
import type { QuorumSystem } from '#quorums';
import type { ExploreLimits } from '../explore.ts';
import { type VariantExploration, variantSteps } from './explore-variant.ts';
import { mixture } from './mixture.ts';
import { revisionC } from './revision-c.ts';
import { roundsByVote } from './rounds-by-vote.ts';
import { selectionByQuorums } from './selection-by-quorums.ts';
import type { Setting, Variant } from './variant.ts';
import { type VariantScope, variants } from './variants.ts';

function explored(scope: VariantScope, limits: Partial<ExploreLimits> = {}): VariantExploration {
  const steps = variantSteps(scope, { statesMax: 5e6, shouldStop: () => false, progress: () => undefined, ...limits });
  for (let step = steps.next(); ; step = steps.next()) if (step.done === true) return step.value;
}

function correct(variant: Variant, { system, plan }: Setting = variant): VariantScope {
  return { variant, mutant: null, system, plan };
}

function unreached({ situations }: VariantExploration): readonly string[] {
  return Object.keys(situations).filter((name) => situations[name] !== true);
}

describe.each(variants)('$name', (variant) => {
  test('is explored completely for three nodes, and reaches all its situations', () => {
    const found = explored(correct(variant));
    expect(variant.system).toMatchObject({ nodes: 3 });
    expect([found.end, unreached(found)]).toEqual(['complete', []]);
  });

  test.each(variant.mutants)('chooses two values with $name, and not without it', (mutant) => {
    const { violation } = explored({ ...correct(variant, mutant), mutant });
    expect(violation?.message).toMatch(/^(x .*, and y|y .*, and x) is chosen in round/);
    expect(violation?.path.at(-1)).toMatch(/^n\d votes for /);
    // the test above has explored the variant's own setting
    const isKnown = JSON.stringify([mutant.system, mutant.plan]) === JSON.stringify([variant.system, variant.plan]);
    if (!isKnown) expect(explored(correct(variant, mutant)).end).toBe('complete');
  });
});

describe('the situations of a variant do not occur without its rule', () => {
  const byOwners: Setting = { system: sizes(3, 2, 2), plan: ['owner', 'owner'] };

  test.each(variants.filter((variant) => variant !== revisionC))('$name', (variant) => {
    const found = explored(correct({ ...variant, rules: {} }, byOwners));
    expect(unreached(found)).toEqual(Object.keys(variant.situations));
  });

  test('revision-c', () => {
    // rounds by vote wait for a whole phase-1 quorum
    const found = explored(correct(revisionC, { ...byOwners, plan: ['vote', 'vote'] }));
    expect(unreached(found)).toEqual(Object.keys(revisionC.situations));
  });
});

test('two values are chosen exactly if the quorums violate L + R > N, or L + 2F > 2N', () => {
  for (const phase1 of [1, 2, 3]) {
    for (const phase2 of [1, 2, 3]) {
      const classic = explored(correct(mixture, { system: sizes(3, phase1, phase2), plan: ['owner', 'owner'] }));
      const fast = explored(correct(mixture, { system: sizes(3, phase1, 3, phase2), plan: ['recovery', 'owner'] }));
      expect([classic.end, fast.end], `${phase1}, ${phase2}`).toEqual(
        [phase1 + phase2 > 3, phase1 + 2 * phase2 > 6].map((isSafe) => (isSafe ? 'complete' : 'violation')),
      );
    }
  }
});

test('a mixture tries every strategy in every round, and names the rounds of a violation', () => {
  expect(explored(correct(mixture, { ...mixture, plan: ['any', 'owner'] })).plans).toBe(5);
  const found = explored(correct(mixture, { system: sizes(3, 2, 2, 2), plan: ['any', 'value'] }));
  expect(found.violation?.plan).toEqual(['recovery', 'value']);
});

test('merging states that differ in the names of acceptors keeps the result and the length of the path', () => {
  const pairs = [
    ['n1', 'n2'],
    ['n1', 'n3'],
    ['n2', 'n3'],
  ];
  const system: QuorumSystem = {
    kind: 'explicit',
    nodes: ['n1', 'n2', 'n3'],
    phase1: pairs,
    classic: pairs,
    fast: null,
  };
  for (const mutant of [null, ...selectionByQuorums.mutants.slice(0, 1)]) {
    const scope = { variant: selectionByQuorums, mutant, plan: ['owner', 'owner'] } as const;
    const merged = explored({ ...scope, system: sizes(3, 2, 2) });
    const all = explored({ ...scope, system });
    expect([merged.end, merged.depth, merged.situations]).toEqual([all.end, all.depth, all.situations]);
    expect(merged.states).toBeLessThan(all.states / 3);
  }
});

test('selection by quorums is safe with two disjoint phase-2 quorums, unless one empty report frees', () => {
  const system: QuorumSystem = {
    kind: 'explicit',
    nodes: ['a', 'b', 'c', 'd'],
    phase1: ['ac', 'ad', 'bc', 'bd'].map((pair) => pair.split('')),
    classic: ['ab', 'cd'].map((pair) => pair.split('')),
    fast: null,
  };
  const scope = correct(selectionByQuorums, { system, plan: ['owner', 'owner'] });
  const found = explored(scope);
  expect([found.end, unreached(found)]).toEqual(['complete', []]);
  expect(explored({ ...scope, mutant: selectionByQuorums.mutants[0] ?? null }).end).toBe('violation');
});

test('a search that ends early is not complete', () => {
  expect(explored(correct(roundsByVote), { statesMax: 100 }).end).toBe('states');
  expect(explored(correct(roundsByVote), { shouldStop: () => true }).end).toBe('stopped');
});
