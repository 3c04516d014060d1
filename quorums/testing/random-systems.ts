import fc from 'fast-check';
import { numberedNodes } from '../systems/nodes.ts';
import type {
  ExplicitSystem,
  GridSystem,
  GroupSystem,
  QuorumSystem,
  WeightedSystem,
  ZoneRule,
  ZoneSystem,
} from '../systems/system.ts';

/** Valid systems of every kind, safe and unsafe, small enough to try all sets of nodes. */
export const randomSystem: fc.Arbitrary<QuorumSystem> = fc.oneof(
  weighted(),
  grid(),
  explicit(),
  zones(),
  randomGroups(),
);

/** Weights and groups in any order. The last node may be an observer. */
export function randomGroups(): fc.Arbitrary<GroupSystem> {
  const server = fc.record({ weight: fc.nat(3), group: fc.constantFrom('1', '2', '3') });
  return fc.tuple(fc.array(server, { maxLength: 4 }), fc.nat(1)).map(([drawn, observerCount]) => {
    const voters = [{ weight: 1, group: '2' }, ...drawn];
    const nodes = numberedNodes(voters.length + observerCount);
    const groups = ['1', '2', '3']
      .map((name) => ({ name, nodes: nodes.filter((_, place) => voters[place]?.group === name) }))
      .filter((group) => group.nodes.length > 0);
    const weights = nodes.map((_, place) => voters[place]?.weight ?? 0);
    return { kind: 'groups', nodes, weights, groups, observers: nodes.slice(voters.length), fast: null };
  });
}

function weighted(): fc.Arbitrary<WeightedSystem> {
  return fc.array(fc.integer({ min: 0, max: 5 }), { minLength: 1, maxLength: 6 }).chain((drawn) => {
    const weights = drawn.every((weight) => weight === 0) ? [1, ...drawn.slice(1)] : drawn;
    const total = weights.reduce((sum, weight) => sum + weight, 0);
    const threshold = fc.integer({ min: Math.ceil(total / 3), max: total });
    return fc.record({
      kind: fc.constant('weighted' as const),
      nodes: fc.constant(numberedNodes(weights.length)),
      weights: fc.constant(weights),
      phase1: threshold,
      classic: threshold,
      fast: fc.option(threshold),
    });
  });
}

function grid(): fc.Arbitrary<GridSystem> {
  const shapes = [
    [1, 1],
    [1, 4],
    [4, 1],
    [2, 2],
    [2, 3],
    [3, 2],
    [1, 6],
    [6, 1],
  ].map(([rows = 1, columns = 1]) => ({ rows, columns }));
  return fc
    .constantFrom(...shapes)
    .chain(({ rows, columns }) =>
      fc
        .option(fc.integer({ min: 1, max: columns }))
        .map((fastColumns) => ({ kind: 'grid' as const, rows, columns, fastColumns })),
    );
}

function explicit(): fc.Arbitrary<ExplicitSystem> {
  return fc.integer({ min: 1, max: 5 }).chain((count) => {
    const nodes = numberedNodes(count);
    const quorum = fc.subarray([...nodes], { minLength: Math.ceil(count / 2) });
    const family = fc.array(quorum, { minLength: 1, maxLength: 3 });
    return fc.record({
      kind: fc.constant('explicit' as const),
      nodes: fc.constant(nodes),
      phase1: family,
      classic: family,
      fast: fc.option(family),
    });
  });
}

function zones(): fc.Arbitrary<ZoneSystem> {
  return fc.array(fc.integer({ min: 1, max: 3 }), { minLength: 1, maxLength: 3 }).chain((sizes) => {
    const named = sizes.map((size, index) => ({
      name: `zone-${index}`,
      nodes: numberedNodes(size).map((node) => `z${index}-${node}`),
    }));
    const rule: fc.Arbitrary<ZoneRule> = fc.record({
      zones: fc.integer({ min: 1, max: sizes.length }),
      members: fc.tuple(...sizes.map((max) => fc.integer({ min: 1, max }))),
    });
    return fc.record({
      kind: fc.constant('zones' as const),
      zones: fc.constant(named),
      phase1: rule,
      classic: rule,
      fast: fc.option(rule),
    });
  });
}
