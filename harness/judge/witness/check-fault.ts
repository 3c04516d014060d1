import type { Grudge, NodesInRoles, WindowFault } from '#interfaces';
import { type FaultPlan, hazardOf, leaderNodes, usualVictims } from '#nemesis';

const oneWay: readonly string[] = ['deaf', 'mute', 'clients'];

/** Checks that the injected fault is the planned one. Each returned sentence is meant to follow the window's name. */
export function checkFault(
  plan: FaultPlan,
  fault: WindowFault,
  { leader, cluster }: Readonly<{ leader: string | null; cluster: NodesInRoles }>,
): readonly string[] {
  if (plan.on === 'overlap') {
    if (fault.kind !== 'overlap' || fault.faults.length !== plan.parts.length)
      return ['has different faults than planned'];
    return plan.parts.flatMap((part, place) => {
      const one = fault.faults[place];
      if (one === undefined) return [];
      // The history names one leader. A part on that of another role has to hit a node of that role.
      const candidates = part.on === 'leader' ? leaderNodes(cluster, part.role) : [];
      const own = leader === null || candidates.includes(leader) ? leader : candidates.find((node) => isOn(one, node));
      return checkFault(part, one, { leader: own ?? leader, cluster });
    });
  }
  if (plan.on === 'nodes' && JSON.stringify(fault) !== JSON.stringify(plan.fault)) {
    return ['has a different fault than planned'];
  }
  if (plan.on === 'leader' && (leader === null || !isOn(fault, leader))) {
    return [`should have hit the leader, but did not hit ${leader ?? 'one'}`];
  }
  const [word = null, role] = plan.on === 'nodes' ? (plan.target?.split(':').toReversed() ?? []) : [];
  const usual = plan.on === 'nodes' ? usualVictims(cluster, hazardOf(plan.fault)) : [];
  const nodes = (cluster.roles.find(({ name }) => name === role)?.nodes ?? usual).length;
  const wanted = sizeOf(word, nodes);
  const hit = 'nodes' in fault ? fault.nodes.length : null;
  if (wanted !== null && hit !== null && hit !== wanted) {
    return [`should have hit ${plan.on === 'nodes' ? plan.target : ''} of ${nodes} nodes, but hit ${hit}`];
  }
  const link = fault.kind === 'partition' && !oneWay.includes(fault.variant) ? oneWayLink(fault.grudge) : null;
  return link === null ? [] : [`should have cut links in both directions, but ${link} is cut in only one`];
}

/** How many of the `nodes` nodes a command-line target selects; null if it names specific nodes. */
function sizeOf(target: string | null, nodes: number): number | null {
  if (target === 'one') return 1;
  if (target === 'minority') return Math.max(1, Math.ceil(nodes / 2) - 1);
  if (target === 'majority') return Math.floor(nodes / 2) + 1;
  return target === 'all' ? nodes : null;
}

/** Whether the fault hits `node` and, unless it is a fault of links, only this node. A fault of another shape must at least name it. */
function isOn(fault: WindowFault, node: string): boolean {
  if ('nodes' in fault) return fault.nodes.join() === node;
  if ('skews' in fault) return Object.keys(fault.skews).join() === node;
  if ('grudge' in fault) return isIn(fault.grudge, node);
  if ('links' in fault) return isIn(fault.links, node);
  return JSON.stringify(fault).includes(JSON.stringify(node));
}

function isIn(grudge: Grudge, node: string): boolean {
  return grudge[node] !== undefined || Object.values(grudge).some((senders) => senders.includes(node));
}

/** A link that is cut while the opposite one is not; null: there is none. */
function oneWayLink(grudge: Grudge): string | null {
  for (const [to, senders] of Object.entries(grudge)) {
    const from = senders.find((sender) => grudge[sender]?.includes(to) !== true);
    if (from !== undefined) return `${from}→${to}`;
  }
  return null;
}
