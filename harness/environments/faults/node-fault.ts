import { invariant } from '#foundation';
import type { Clock, Fault, ProbeResult } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';

/** What the injector of a fault on whole nodes gets. `nodes`: those that it hits. The time limit is for a heal; 0: it does not wait. */
export type NodeFaultParts<F = Fault> = Readonly<{
  fault: F;
  nodes: readonly FaultyNode[];
  clock: Clock;
  readyTimeoutMs: number;
}>;

/** The result of a probe for one node: the fault is in force, fully healed, or neither. */
export type NodeObservation = Readonly<{ inForce: boolean; healed: boolean; evidence: string }>;

/** Combines the results for all nodes of a fault: it is in force, or healed, if that is true for each node. */
export function combineObservations(seen: readonly NodeObservation[]): ProbeResult {
  return {
    effective: seen.length > 0 && seen.every(({ inForce }) => inForce),
    healed: seen.every(({ healed }) => healed),
    evidence: seen.map(({ evidence }) => evidence).join('; '),
  };
}

export function nodeNamed(name: string, nodes: readonly FaultyNode[]): FaultyNode {
  const node = nodes.find((candidate) => candidate.node === name);
  invariant(node !== undefined, 'a fault names nodes that exist', { name });
  return node;
}
