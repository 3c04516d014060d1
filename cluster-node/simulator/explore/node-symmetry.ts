import { recoveryReporters } from '#cluster-node';
import { fullNodeSet, nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import { maskOf, QuorumMasks } from '../cluster/oracles/quorum-masks.ts';
import { recoveredBy } from '../cluster/oracles/recovered-by.ts';
import { type ExploreScope, isNarrow } from './explore-scope.ts';
import type { Arrival, LocalEvent } from './local-event.ts';
import { permutations } from './permutations.ts';

/** The new index of each node. */
export type NodePermutation = readonly number[];

/**
 * The permutations of nodes that change nothing but names. The permuted nodes own no round and have no client, so no
 * round or message names them, and the set of quorums stays the same. States that differ only by such a permutation are
 * equivalent, so only one of them is explored. The first permutation is the identity.
 */
export function nodeSymmetries(scope: ExploreScope): readonly NodePermutation[] {
  const nodes = nodeNames(scope.system).map((_, node) => node);
  if (!isNarrow(scope)) return [nodes];
  const named = new Set([...scope.homes, ...scope.rounds.map(({ node }) => node)]);
  const bystanders = nodes.filter((node) => !named.has(node));
  return permutations(bystanders)
    .map((order) => nodes.map((node) => order[bystanders.indexOf(node)] ?? node))
    .filter((permutation) => keepsQuorums(scope.system, permutation) && keepsReporters(scope, permutation));
}

/** If acceptors recover collisions, ANY names some nodes. Time stands still, so a leader always counts all nodes as answering. */
function keepsReporters({ system, rules, rounds }: ExploreScope, permutation: NodePermutation): boolean {
  if (recoveredBy(rules) === 'coordinator') return true;
  return rounds.every(({ node: owner, kind }) => {
    const reporters = recoveryReporters(fullNodeSet(permutation.length), quorumFamily(system), owner);
    const isNamed = (node: number): boolean => (reporters & (1 << node)) !== 0;
    return kind === 'classic' || permutation.every((index, node) => isNamed(index) === isNamed(node));
  });
}

/** `event` with the senders of its messages permuted. */
export function permutedEvent(event: LocalEvent, permutation: NodePermutation): LocalEvent {
  return event.kind === 'crash-within'
    ? { ...event, event: permutedInput(event.event, permutation) }
    : permutedInput(event, permutation);
}

function permutedInput<Event extends LocalEvent>(event: Event, permutation: NodePermutation): Event {
  const moved = ({ from, message }: Arrival): Arrival => ({ from: permutation[from] ?? from, message });
  if (event.kind === 'deliver') return { ...event, arrivals: event.arrivals.map(moved) };
  return event.kind === 'command' || event.kind === 'recover' ? { ...event, heard: event.heard.map(moved) } : event;
}

function keepsQuorums(system: QuorumSystem, permutation: NodePermutation): boolean {
  const masks = new QuorumMasks(system);
  const moved = (set: number): number => maskOf(permutation.filter((_, node) => (set & (1 << node)) !== 0));
  const sets = Array.from({ length: 2 ** permutation.length }, (_, set) => set);
  return (['phase1', 'classic', 'fast'] as const).every((kind) =>
    sets.every((set) => masks.isHeldBy(kind, set) === masks.isHeldBy(kind, moved(set))),
  );
}
