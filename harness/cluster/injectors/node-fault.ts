import { invariant } from '#foundation';
import type { Clock, Fault, ProbeResult } from '#interfaces';
import { together } from '#nemesis';
import type { FaultyNode } from './faulty-node.ts';

/** What the injector of a fault on whole nodes gets. `nodes`: those that it hits. The time limit is for a heal, and may be `doNotWait`. */
export type NodeFaultParts<F = Fault> = Readonly<{
  fault: F;
  nodes: readonly FaultyNode[];
  clock: Clock;
  readyTimeoutMs: number;
}>;

/** The result of a probe for one node: the fault is in force, fully healed, or neither. */
export type NodeObservation = Readonly<{ inForce: boolean }> & Pick<ProbeResult, 'healed' | 'evidence' | 'isUnready'>;

/** The observation of a node that the fault has left, and that has to be ready again. `text` introduces it. */
export function afterFault(text: string, isReady: boolean): NodeObservation {
  return {
    inForce: false,
    healed: isReady,
    isUnready: !isReady,
    evidence: `${text} is ${isReady ? 'ready' : 'not ready'}`,
  };
}

/** Combines the results for all nodes of a fault: it is in force, or healed, if that is true for each node. */
export function combineObservations(seen: readonly NodeObservation[]): ProbeResult {
  return together(seen.map(({ inForce, ...one }) => ({ ...one, effective: inForce })));
}

export function nodeNamed<Node extends FaultyNode>(name: string, nodes: readonly Node[]): Node {
  const node = nodes.find((candidate) => candidate.node === name);
  invariant(node !== undefined, 'a fault names nodes that exist', { name });
  return node;
}
