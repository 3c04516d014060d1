import type { RunPlan } from '#harness/plan';
import type { Capability, NodesInRoles } from '#interfaces';
import { exposedNodes, votingNodes } from '#nemesis';
import type { SystemDefinition } from '../definition.ts';
import { restsOnQuorums } from './cluster-quorums.ts';

/**
 * How a run takes voters away, so that the cluster depends on the others. A pause is best: it loses no packet and starts no election.
 * Undefined: the definition does not say how many nodes are needed.
 */
export function plannedReliance(
  { needs, quorums, hunt }: SystemDefinition,
  cluster: NodesInRoles,
  can: ReadonlySet<Capability>,
): RunPlan['reliance'] {
  const voters = votingNodes(cluster);
  if ((quorums ?? needs) === undefined || voters.length < 2 || !restsOnQuorums(cluster.roles)) return undefined;
  const isAllowed = (kind: string): boolean =>
    !hunt?.without?.some((word) => word === kind || word === `${kind}:isolate`) &&
    voters.every((node) => exposedNodes(cluster, { kind }).includes(node));
  return { by: (['pause', 'partition'] as const).find(isAllowed) ?? null, keepsData: can.has('persistence') };
}
