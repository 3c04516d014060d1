import { describe, expect, it } from 'vitest';
import {
  defaultProtocolOptions,
  isRound,
  mutants,
  paxosRules,
  type Rules,
  roundOwner,
  roundStep,
  rulesWith,
} from '#cluster-node';
import { setInvariants } from '#foundation';
import { type Exploration, explore, type NodeSummary } from './explore.ts';
import { type ExploreScope, messagesThatChoose } from './explore-scope.ts';

type Sizes = readonly [nodes: number, phase1: number, classic: number, fast: number | null];

const fast: ExploreScope['rounds'][number] = { node: 0, kind: 'fast' };
const classic = (node: number): ExploreScope['rounds'][number] => ({ node, kind: 'classic' });
const uncoordinated = rulesWith(paxosRules, { ...defaultProtocolOptions, recovery: 'uncoordinated' });

function scopeOf(
  [nodes, phase1, phase2, fastSize]: Sizes,
  rounds: ExploreScope['rounds'],
  crashes: number,
  rules: Rules = paxosRules,
): ExploreScope {
  return {
    system: { kind: 'cardinality', nodes, phase1, classic: phase2, fast: fastSize },
    rules,
    rounds,
    numbers: null,
    homes: [0, 1],
    crashes,
    instances: 1,
    reduces: true,
    delivered: new Set(messagesThatChoose),
  };
}

/**
 * The votes on disk and the beliefs of a cluster. Rounds are reduced to their order, and the nodes from the third on
 * are sorted.
 */
function canonicalText(cluster: readonly NodeSummary[]): string {
  const bases = [...new Set(cluster.flatMap(({ votes }) => votes.map(({ round }) => baseOf(round))))].sort(
    (a, b) => a - b,
  );
  const summaries = cluster.map(({ votes, beliefs }) => {
    const cast = votes.map(({ round, value }) => `${bases.indexOf(baseOf(round))} ${ownerAndStep(round)} ${value}`);
    return JSON.stringify([cast.sort(), beliefs]);
  });
  return [...summaries.slice(0, 2), ...summaries.slice(2).sort()].join('\n');
}

function baseOf(round: number): number {
  return isRound(round) ? round - roundStep(round) : 0;
}

function ownerAndStep(round: number): string {
  return isRound(round) ? `${roundOwner(round)}.${roundStep(round)}` : '';
}

function exploreAll(scope: ExploreScope): Readonly<{ found: Exploration; summaries: ReadonlySet<string> }> {
  const summaries = new Set<string>();
  setInvariants(false);
  const found = explore(scope, {
    statesMax: 1_000_000,
    shouldStop: () => false,
    progress: () => undefined,
    onState: (cluster) => summaries.add(canonicalText(cluster)),
  });
  setInvariants(true);
  return { found, summaries };
}

describe('an exploration with merged states', () => {
  it.each<[string, ExploreScope]>([
    ['two classic rounds', scopeOf([3, 2, 2, null], [classic(0), classic(1)], 0)],
    ['a classic round and crashes', scopeOf([3, 2, 2, null], [classic(0)], 1)],
    ['two rounds of one node and crashes', scopeOf([2, 2, 1, null], [classic(0), classic(0)], 1)],
    ['a fast round with quorums of all nodes, and its recovery', scopeOf([3, 2, 2, 3], [fast], 0)],
    [
      'a fast round with quorums of two nodes, its recovery, and a classic round',
      scopeOf([3, 3, 1, 2], [fast, classic(1)], 0),
    ],
    ['a fast round on two nodes, and crashes', scopeOf([2, 2, 1, 2], [fast], 1)],
    [
      'a fast round that acceptors recover, and a recovery by the coordinator',
      scopeOf([2, 2, 1, 2], [fast, classic(1)], 0, uncoordinated),
    ],
    ['a fast round that acceptors recover, and crashes', scopeOf([2, 2, 1, 2], [fast], 1, uncoordinated)],
    ['four nodes, two of them interchangeable', scopeOf([4, 3, 2, null], [classic(0)], 0)],
  ])('reaches the same votes and beliefs as a full exploration: %s', (_, scope) => {
    const reduced = exploreAll(scope);
    const whole = exploreAll({ ...scope, reduces: false });
    expect(reduced.found).toMatchObject({ end: 'complete', violation: null });
    expect(whole.found).toMatchObject({ end: 'complete', violation: null });
    expect(reduced.summaries).toEqual(whole.summaries);
    expect(reduced.found.states * 2).toBeLessThan(whole.found.states);
  });

  it('lets a coordinator learn a decision after a crash, if it would otherwise propose the loser again', () => {
    let hasLearned = false;
    explore(scopeOf([3, 2, 2, 3], [fast], 1, uncoordinated), {
      statesMax: 1_000_000,
      shouldStop: () => hasLearned,
      progress: () => undefined,
      onState: (cluster) => {
        hasLearned ||= cluster.every(({ votes }) => votes.length === 3) && cluster[0]?.beliefs.length === 1;
      },
    });
    expect(hasLearned).toBe(true);
  });

  it.each([
    'phase1-too-small',
    'classic-too-small',
    'one-empty-report-frees',
    'own-value-first',
    'fast-too-small',
    'fast-counted-as-classic',
    'recovery-too-small',
  ])('still catches broken coordinators and learners: %s', (name) => {
    const mutant = mutants.get(name);
    if (mutant?.system.kind !== 'cardinality')
      throw new RangeError(`unknown mutant ${name}, or one without quorum sizes`);
    const { nodes, phase1, classic: phase2, fast: fastSize } = mutant.system;
    const rounds = [fastSize === null ? classic(0) : fast, classic(1)];
    const { found } = exploreAll(scopeOf([nodes, phase1, phase2, fastSize], rounds, 0, mutant.rules));
    expect(found.end).toBe('violation');
    expect(found.violation?.path.length).toBeGreaterThan(0);
  });
});
