import { invariant } from '#foundation';
import type { NodeSet } from '../node-set.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import { nodeNames } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { type NodeChoice, overStates } from './over-states.ts';
import { byPath, type PathPhase, pathLeaveOuts, type QuorumPath } from './quorum-paths.ts';
import { byWriteCase, type WriteCase, type WriteNeeds } from './writes-survive.ts';

/** Independent probabilities, from 0 to 1, that a node or zone is down. */
export type FailureProbabilities = Readonly<{
  /** For each node. */
  nodes: readonly number[];
  /** If a zone is down, so are all of its nodes. */
  zones?: readonly Readonly<{ nodes: NodeSet; probability: number }>[];
}>;

/**
 * The probability that the live nodes contain the quorums of each path, assuming that one of them leads. Null if the path exists
 * only with fast rounds, or if the result is too expensive to compute.
 * @throws QuorumSettingError for an invalid system
 * @throws InvariantViolation unless each node has a probability from 0 to 1
 */
export function availability(
  system: QuorumSystem,
  probabilities: FailureProbabilities,
): Readonly<Record<QuorumPath, number | null>> {
  assertMeaningfulSystem(system);
  const all = [...probabilities.nodes, ...(probabilities.zones ?? []).map(({ probability }) => probability)];
  invariant(probabilities.nodes.length === nodeNames(system).length, 'each node has a probability');
  invariant(
    all.every((probability) => probability >= 0 && probability <= 1),
    'probabilities are from 0 to 1',
    { all },
  );
  return byPath(system, (phases) => overZones(system, phases, probabilities.nodes, probabilities.zones ?? []));
}

/** The probability that the live nodes are enough for writes in each case. Null if it is too expensive to compute. */
export function availabilityOfWrites(
  system: QuorumSystem,
  { nodes, zones = [] }: FailureProbabilities,
  needs: WriteNeeds = {},
): Readonly<Record<WriteCase, number | null>> {
  return byWriteCase(system, needs, (phases) => overZones(system, phases, nodes, zones));
}

/** Sums over all combinations of zones that are up or down. */
function overZones(
  system: QuorumSystem,
  phases: readonly PathPhase[],
  nodes: readonly number[],
  zones: NonNullable<FailureProbabilities['zones']>,
): number | null {
  const [zone, ...others] = zones;
  if (zone === undefined) return overNodes(system, phases, nodes);
  const down = nodes.map((probability, node) => ((zone.nodes & (1 << node)) === 0 ? probability : 1));
  const whenDown = overZones(system, phases, down, others);
  const whenUp = overZones(system, phases, nodes, others);
  return whenDown === null || whenUp === null ? null : zone.probability * whenDown + (1 - zone.probability) * whenUp;
}

function overNodes(system: QuorumSystem, phases: readonly PathPhase[], nodes: readonly number[]): number | null {
  const outs = pathLeaveOuts(phases.map((phase) => ({ system, phase })));
  if (outs === null) return null;
  const choicesOf = (node: number): readonly NodeChoice<number>[] => {
    const down = nodes[node] ?? 0;
    return [
      { leftOut: phases.map(() => true), after: (probability) => probability * down },
      { leftOut: phases.map(() => false), after: (probability) => probability * (1 - down) },
    ];
  };
  return sum(overStates(outs, 1, choicesOf, (one, other) => one + other));
}

function sum(values: readonly number[] | null): number | null {
  return values === null ? null : values.reduce((total, value) => total + value, 0);
}
