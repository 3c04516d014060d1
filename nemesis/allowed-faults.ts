import type { Fault, NodesInRoles } from '#interfaces';
import { exposedNodes, type Hazard, protectionOf, usualVictims } from './exposed-nodes.ts';
import { faultSource, type LeaderPlan } from './fault-kinds.ts';
import type { FaultPlan, SinglePlan } from './fault-plan.ts';
import { FaultPlanError } from './fault-plan-error.ts';
import type { SingleSpec } from './fault-spec.ts';
import { grudgeLinks, type Link } from './grudge.ts';
import { leaderNodes } from './roles.ts';
import { isWord, namedNodes } from './target.ts';

/** Whether the plan hits only nodes and links that are exposed to it. */
export function isAllowed(plan: FaultPlan, cluster: NodesInRoles): boolean {
  if (plan.on === 'quorums') return exposedNodes(cluster, { kind: 'quorum' }).length === cluster.nodes.length;
  if (plan.on === 'overlap') return plan.parts.every((part) => isAllowed(part, cluster));
  const exposed = exposedNodes(cluster, hazardOf(plan.on === 'nodes' ? plan.fault : plan));
  const isExposed = (node: string): boolean => exposed.includes(node);
  if (plan.on === 'leader') return leaderNodes(cluster, plan.role).every(isExposed);
  const { fault } = plan;
  const links = hitLinks(fault);
  return hitNodes(fault).every(isExposed) && links.every(({ from, to }) => isExposed(from) || isExposed(to));
}

/** A fault at a place, on those of its nodes that are exposed to it. Null: none is. */
export function onExposed(plan: SinglePlan, cluster: NodesInRoles): SinglePlan | null {
  if (plan.on !== 'nodes' || !('nodes' in plan.fault)) return plan;
  const exposed = exposedNodes(cluster, hazardOf(plan.fault));
  const nodes = plan.fault.nodes.filter((node) => exposed.includes(node));
  return nodes.length === 0 ? null : { ...plan, fault: { ...plan.fault, nodes } };
}

/** The nodes that a fault hits; none if it hits links. */
export function hitNodes(fault: Fault): readonly string[] {
  return 'skews' in fault ? Object.keys(fault.skews) : 'nodes' in fault ? fault.nodes : [];
}

/** The links that a fault hits; none if it hits nodes. */
export function hitLinks(fault: Fault): readonly Link[] {
  return grudgeLinks('grudge' in fault ? fault.grudge : 'links' in fault ? fault.links : {});
}

/** Whether the fault hits only this node, or only links of it. */
export function isAround(fault: Fault, node: string): boolean {
  const links = hitLinks(fault);
  return hitNodes(fault).every((hit) => hit === node) && links.every(({ from, to }) => from === node || to === node);
}

export function hazardOf(fault: Fault | LeaderPlan): Hazard {
  const place = 'rules' in fault ? fault.rules[0]?.place?.kind : undefined;
  return { ...fault, isInCode: ['function', 'entry', 'line', 'text'].includes(place ?? '') };
}

export function hazardOfEntry(spec: SingleSpec): Hazard {
  const [variant, ...others] = spec.variants ?? [];
  return { ...spec, ...(variant !== undefined && others.length === 0 && { variant }) };
}

/** @throws FaultPlanError if the entry names a target that must not get it, or if no role may get it */
export function refuseForbidden(spec: SingleSpec, cluster: NodesInRoles): void {
  const { kind, target, text } = spec;
  const named = namedNodes(target) ?? (isWord(target, 'leader') ? leaderNodes(cluster) : null);
  const roles = cluster.roles.filter(({ nodes, servesClients }) =>
    named === null ? servesClients || kind !== 'action' : nodes.some((node) => named.includes(node)),
  );
  const reasons = roles.flatMap((role) => protectionOf(role, hazardOfEntry(spec)) ?? []);
  const hitsEach = faultSource(kind).hits === 'cluster' || (named !== null && target?.kind !== 'link');
  if (reasons.length > 0 && (hitsEach || reasons.length === roles.length))
    throw new FaultPlanError(`"${text}": ${reasons.join(', and ')}.`);
  if (kind === 'recreate' && named === null && usualVictims(cluster, spec).length === 0)
    throw new FaultPlanError(
      `"${text}" spares each service without a volume or with "post_start", and none is left; name one, as in recreate@${cluster.nodes[0]}.`,
    );
}
