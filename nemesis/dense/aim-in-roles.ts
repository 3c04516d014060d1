import type { Fault, NodesInRoles } from '#interfaces';
import { hazardOf, hitNodes } from '../allowed-faults.ts';
import { usualVictims } from '../exposed-nodes.ts';
import { grudgeLinks } from '../grudge.ts';
import type { FaultStep } from '../schedule.ts';
import type { Move } from './episodes.ts';

/**
 * The further fields of an aimed step in a cluster with roles. A fault that follows its event waits only for the events of nodes that it
 * may hit. If `anchor` is not one of them, the fault was drawn on another node, which then is the stand-in.
 */
export function aimInRoles(
  { plan, aim, cue = null, standIn }: Move,
  anchor: string,
  cluster: NodesInRoles,
): Pick<FaultStep, 'standIn' | 'cue'> {
  if (cluster.roles === undefined || aim === undefined || standIn !== undefined) return {};
  if (aim !== 'cue' || cue === null || plan.on !== 'nodes') return { standIn: anchor };
  const among = usualVictims(cluster, hazardOf(plan.fault));
  // Only the nodes that serve clients or lead have the other events.
  const isOfAnyNode = ['start', 'sync', 'rename', 'log-line', 'function'].includes(cue.on);
  return {
    standIn: among.includes(anchor) ? anchor : (among.find((node) => isAround(plan.fault, node)) ?? anchor),
    ...(isOfAnyNode && among.length < cluster.nodes.length && { cue: { among, ...cue } }),
  };
}

/** Whether the fault hits only this node, or only links of it. */
function isAround(fault: Fault, node: string): boolean {
  const links = grudgeLinks('grudge' in fault ? fault.grudge : 'links' in fault ? fault.links : {});
  return hitNodes(fault).every((hit) => hit === node) && links.every(({ from, to }) => from === node || to === node);
}
