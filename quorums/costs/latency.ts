import { invariant } from '#foundation';
import type { QuorumTest } from '../family.ts';
import type { NodeSet } from '../node-set.ts';
import { nodeNames } from '../systems/nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { byPath, type PathPhase, phaseTest, type QuorumPath } from './quorum-paths.ts';

/** One-way delays in ms from the node of the row to the node of the column; 0 to itself. */
export type DelaysMs = readonly (readonly number[])[];

/** The delays between nodes, and the indices of the leader and of the nodes that have clients. */
export type Geography = Readonly<{
  delaysMs: DelaysMs;
  leader: number;
  /** The nodes that have clients. A node may be listed several times to give it more weight. */
  homes: readonly number[];
}>;

/** Statistics over all homes, in ms. */
export type Latency = Readonly<{ meanMs: number; medianMs: number }>;

/**
 * The time on each path until the client's node (its home) knows the decision, if all nodes are up and only messages take
 * time. Classic: forward, 2a, 2b, announcement. Fast: propose, 2b to the home. Recovery: propose, 2b to the leader until
 * they settle every collision, 2a, 2b to the home (or the announcement, if that is faster). A change of leader takes 1a and 1b and has
 * no home. protocol.md 3.2.
 * @throws QuorumSettingError for an invalid system
 * @throws InvariantViolation when the matrix, the leader or the homes do not fit the nodes
 */
export function expectedLatencies(
  system: QuorumSystem,
  geography: Geography,
): Readonly<Record<QuorumPath, Latency | null>> {
  const { leader, homes } = geography;
  assertFits(system, geography);
  const tests = Object.fromEntries(
    (['phase1', 'classic', 'fast', 'reports'] as const).map((phase) => [phase, phaseTest({ system, phase })]),
  );
  const delay = (from: number, to: number): number => geography.delaysMs[from]?.[to] ?? 0;
  /** Time until `to` has received the answers of a quorum to a message that `from` sent to all nodes. */
  const quorum = (phase: PathPhase, from: number, to: number): number =>
    timeOfQuorum(
      [...nodeNames(system).keys()].map((node) => delay(from, node) + delay(node, to)),
      tests[phase] ?? (() => false),
    );
  const vote = quorum('classic', leader, leader);
  const ofPath: Readonly<Record<QuorumPath, (home: number) => number>> = {
    classic: (home) => delay(home, leader) + vote + delay(leader, home),
    fast: (home) => quorum('fast', home, home),
    leaderChange: () => quorum('phase1', leader, leader),
    collisionRecovery: (home) =>
      quorum('reports', home, leader) + Math.min(quorum('classic', leader, home), vote + delay(leader, home)),
  };
  const exists = byPath(system, () => true);
  const latency = (path: QuorumPath): Latency | null => (exists[path] === null ? null : over(homes.map(ofPath[path])));
  return {
    fast: latency('fast'),
    classic: latency('classic'),
    leaderChange: latency('leaderChange'),
    collisionRecovery: latency('collisionRecovery'),
  };
}

/** The time at which the answers form a quorum, if node i answers at `atMs[i]`. */
function timeOfQuorum(atMs: readonly number[], isQuorum: QuorumTest): number {
  const order = [...atMs.keys()].toSorted((one, other) => (atMs[one] ?? 0) - (atMs[other] ?? 0));
  let answered: NodeSet = 0;
  for (const node of order) {
    answered |= 1 << node;
    if (isQuorum(answered)) return atMs[node] ?? 0;
  }
  return Infinity;
}

function over(timesMs: readonly number[]): Latency {
  const sorted = timesMs.toSorted((one, other) => one - other);
  const middle = [sorted[Math.floor((sorted.length - 1) / 2)] ?? 0, sorted[Math.floor(sorted.length / 2)] ?? 0];
  return { meanMs: mean(sorted), medianMs: mean(middle) };
}

function mean(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0) / values.length;
}

function assertFits(system: QuorumSystem, { delaysMs, leader, homes }: Geography): void {
  const { nodes } = quorumFamily(system);
  const isNode = (node: number): boolean => Number.isInteger(node) && node >= 0 && node < nodes;
  invariant(
    delaysMs.length === nodes && delaysMs.every((row) => row.length === nodes && row.every((delay) => delay >= 0)),
    'every pair of nodes has a non-negative delay',
    { nodes },
  );
  invariant(isNode(leader) && homes.length > 0 && homes.every(isNode), 'the leader and the homes are nodes', {
    leader,
    homes,
  });
}
