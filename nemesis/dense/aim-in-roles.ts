import type { NodesInRoles } from '#interfaces';
import { hazardOf, isAround } from '../allowed-faults.ts';
import { usualVictims } from '../exposed-nodes.ts';
import type { FaultStep } from '../fault-schedule.ts';
import { hasSeveralRoles } from '../roles.ts';
import type { Move } from './episodes.ts';

/**
 * The further fields of an aimed step in a cluster with several roles. A fault that follows its event waits only for the events of nodes that it
 * may hit. If `anchor` is not one of them, the fault was drawn on another node, which then is the stand-in.
 */
export function aimInRoles(
  { plan, aim, cue = null, standIn }: Pick<FaultStep, 'plan' | 'aim' | 'standIn'> & Pick<Move, 'cue'>,
  anchor: string,
  cluster: NodesInRoles,
): Pick<FaultStep, 'standIn' | 'cue'> {
  if (!hasSeveralRoles(cluster) || aim === undefined || standIn !== undefined) return {};
  if (aim !== 'cue' || cue === null || plan.on !== 'nodes') return { standIn: anchor };
  const among = usualVictims(cluster, hazardOf(plan.fault));
  // Only the nodes that serve clients or lead have these events.
  const isOfAnyNode = !['write', 'leader-change'].includes(cue.on);
  return {
    standIn: among.includes(anchor) ? anchor : (among.find((node) => isAround(plan.fault, node)) ?? anchor),
    ...(isOfAnyNode && among.length < cluster.nodes.length && { cue: { among, ...cue } }),
  };
}
