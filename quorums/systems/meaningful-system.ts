import { assertNever } from '#foundation';
import { assertMeaningful, QuorumSettingError } from '../cardinality.ts';
import { nodeSetNodesMax } from '../node-set.ts';
import { countedGroups, moreThanHalf, weightOf } from './groups.ts';
import { nodeNames } from './nodes.ts';
import type {
  ExplicitSystem,
  GridSystem,
  GroupSystem,
  QuorumSystem,
  WeightedSystem,
  ZoneRule,
  ZoneSystem,
} from './system.ts';

/**
 * Refuses an invalid system with a one-line error: sizes that are not whole numbers or too large, weights that do not match
 * the nodes, quorums that are empty or name an unknown node, or too many nodes. A valid system may still be unsafe: see
 * `examineQuorums`. @throws QuorumSettingError
 */
export function assertMeaningfulSystem(system: QuorumSystem): void {
  switch (system.kind) {
    case 'cardinality':
      assertMeaningful(system);
      break;
    case 'weighted':
      assertMeaningfulThresholds(system);
      break;
    case 'groups':
      assertMeaningfulGroups(system);
      break;
    case 'grid':
      assertMeaningfulGrid(system);
      break;
    case 'explicit':
      for (const phase of phaseNames) assertMeaningfulSets(phase, system);
      break;
    case 'zones':
      assertMeaningfulZones(system);
      break;
    default:
      assertNever(system);
  }
  assertFits(system);
  assertMeaningfulNames(nodeNames(system));
}

/**
 * Refuses invalid quorums for rounds: no rounds, an invalid system, or nodes that differ from round 1. @throws QuorumSettingError
 */
export function assertMeaningfulRounds(rounds: readonly QuorumSystem[]): void {
  const [first] = rounds;
  if (first === undefined) throw new QuorumSettingError('there are no rounds; give at least one');
  for (const [index, system] of rounds.entries()) {
    assertMeaningfulSystem(system);
    if (nodeNames(system).join() !== nodeNames(first).join()) {
      throw new QuorumSettingError(
        `round ${index + 1} has the nodes ${nodeNames(system).join(', ')}, round 1 has ${nodeNames(first).join(', ')}; give all rounds the same nodes in the same order`,
      );
    }
  }
}

const phaseNames = ['phase1', 'classic', 'fast'] as const;

/** Sums of a few such totals are exact. */
const totalWeightMax = 2 ** 31 - 1;

function checkedTotalWeight({ nodes, weights }: WeightedSystem | GroupSystem): number {
  if (weights.length !== nodes.length) {
    throw new QuorumSettingError(`there are ${nodes.length} nodes but ${weights.length} weights; each node needs one`);
  }
  for (const [index, weight] of weights.entries()) {
    if (!(Number.isSafeInteger(weight) && weight >= 0)) {
      throw new QuorumSettingError(`the weight of ${nodes[index] ?? ''} must be a whole number >= 0, not ${weight}`);
    }
  }
  const total = weights.reduce((sum, weight) => sum + weight, 0);
  if (total === 0) throw new QuorumSettingError('all weights are 0; at least one node needs a positive weight');
  if (total > totalWeightMax) {
    throw new QuorumSettingError(
      `the sum of the weights is ${total}, but the maximum is ${totalWeightMax}; use smaller weights`,
    );
  }
  return total;
}

function assertMeaningfulThresholds(system: WeightedSystem): void {
  const total = checkedTotalWeight(system);
  for (const phase of phaseNames) {
    const threshold = system[phase];
    if (threshold !== null) assertWhole(`the ${phase} threshold`, threshold, total, 'the total weight');
  }
}

function assertMeaningfulGroups(system: GroupSystem): void {
  const { nodes, weights, groups, observers } = system;
  checkedTotalWeight(system);
  const grouped = groups.flatMap((group) => group.nodes);
  const refuse = (name: string | undefined, problem: string): void => {
    if (name !== undefined) throw new QuorumSettingError(`${name} ${problem}`);
  };
  const unknown = [...grouped, ...observers].find((node) => !nodes.includes(node));
  refuse(unknown, `is not one of the nodes ${nodes.join(', ')}; give it a weight`);
  refuse(groups.find((group) => group.nodes.length === 0)?.name, 'is a group without nodes; name at least one');
  refuse(firstRepeated(groups.map(({ name }) => name)), 'names two groups; rename one');
  refuse(firstRepeated(grouped) ?? firstRepeated(observers), 'is named twice; name it once');
  const outside = nodes.find((node, at) => !grouped.includes(node) && !(observers.includes(node) && weights[at] === 0));
  refuse(outside, 'is in no group; add it to one, or make it an observer of weight 0');
  const counted = countedGroups(system);
  if (counted.filter(({ voters, needed }) => weightOf(voters) >= needed).length < moreThanHalf(counted.length))
    throw new QuorumSettingError('there is no quorum, because observers have too much weight; give them the weight 0');
}

function assertMeaningfulGrid({ rows, columns, fastColumns }: GridSystem): void {
  assertWhole('the number of rows', rows, nodeSetNodesMax, 'the most nodes a system may have');
  assertWhole('the number of columns', columns, nodeSetNodesMax, 'the most nodes a system may have');
  if (fastColumns !== null) assertWhole('fastColumns', fastColumns, columns, 'the number of columns');
}

function assertMeaningfulSets(phase: (typeof phaseNames)[number], { nodes, ...families }: ExplicitSystem): void {
  const quorums = families[phase];
  if (quorums === null) return;
  if (quorums.length === 0) throw new QuorumSettingError(`${phase} lists no quorum; list at least one`);
  for (const [index, quorum] of quorums.entries()) {
    const where = `${phase} quorum ${index + 1}`;
    if (quorum.length === 0) throw new QuorumSettingError(`${where} is empty; name at least one node`);
    const unknown = quorum.find((node) => !nodes.includes(node));
    if (unknown !== undefined) {
      throw new QuorumSettingError(`${where} names "${unknown}", which is not one of the nodes ${nodes.join(', ')}`);
    }
    const repeated = firstRepeated(quorum);
    if (repeated !== undefined) throw new QuorumSettingError(`${where} names ${repeated} twice; name it once`);
  }
}

function assertMeaningfulZones({ zones, ...rules }: ZoneSystem): void {
  if (zones.length === 0) throw new QuorumSettingError('there is no zone; name at least one');
  const repeated = firstRepeated(zones.map(({ name }) => name));
  if (repeated !== undefined) throw new QuorumSettingError(`zone ${repeated} is named twice; name it once`);
  for (const { name, nodes } of zones) {
    if (nodes.length === 0) throw new QuorumSettingError(`zone ${name} has no nodes; name at least one`);
  }
  for (const phase of phaseNames) {
    const rule = rules[phase];
    if (rule !== null) assertMeaningfulRule(phase, rule, zones);
  }
}

function assertMeaningfulRule(phase: string, { zones: zonesMin, members }: ZoneRule, zones: ZoneSystem['zones']): void {
  assertWhole(`the zones of ${phase}`, zonesMin, zones.length, 'the number of zones');
  if (members.length !== zones.length) {
    throw new QuorumSettingError(`${phase} counts members of ${members.length} zones; there are ${zones.length}`);
  }
  for (const [index, { name, nodes }] of zones.entries()) {
    assertWhole(`the members of ${name} in ${phase}`, members[index] ?? 0, nodes.length, 'the nodes of that zone');
  }
}

function assertFits(system: QuorumSystem): void {
  const count =
    system.kind === 'cardinality'
      ? system.nodes
      : system.kind === 'grid'
        ? system.rows * system.columns
        : nodeNames(system).length;
  if (count === 0) throw new QuorumSettingError('there are no nodes; name at least one');
  if (count > nodeSetNodesMax) {
    throw new QuorumSettingError(`there are ${count} nodes; the maximum is ${nodeSetNodesMax}`);
  }
}

/** Names become host names and folders. `clients` is reserved: in faults it means everything that is not a node. */
function assertMeaningfulNames(names: readonly string[]): void {
  for (const name of names) {
    if (!/^[a-z][a-z0-9-]{0,30}$/.test(name) || name === 'clients') {
      throw new QuorumSettingError(
        `"${name}" cannot name a node; use a lower-case letter, then up to 30 of a-z, 0-9 and "-", and not "clients"`,
      );
    }
  }
  const repeated = firstRepeated(names);
  if (repeated !== undefined) throw new QuorumSettingError(`node ${repeated} is named twice; name it once`);
}

function assertWhole(what: string, value: number, max: number, maxIs: string): void {
  if (!(Number.isSafeInteger(value) && value >= 1 && value <= max)) {
    throw new QuorumSettingError(`${what} must be a whole number from 1 to ${max} (${maxIs}), not ${value}`);
  }
}

function firstRepeated(names: readonly string[]): string | undefined {
  return names.find((name, index) => names.indexOf(name) !== index);
}
