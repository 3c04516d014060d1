import type { Exchange, NodesInRoles, WindowFault } from '#interfaces';
import { hitLinks, hitNodes, isAround } from '../allowed-faults.ts';
import type { FaultStep } from '../fault-schedule.ts';
import { hasSeveralRoles, peersOf, roleOfNode } from '../roles.ts';
import { nodesCalled, parseExchange } from './answers.ts';
import type { Cue } from './cue.ts';

/**
 * The fields that tie a fault on a part of a role to the node that has asked, or else to the node that has answered. If the `target` leaves
 * the node open, the fault follows the answer. Otherwise it waits for an answer of its own nodes. `target` null: it names nothing.
 */
export function aimAtAnswer(
  { plan, cue, target }: Pick<FaultStep, 'plan'> & Readonly<{ cue: Cue | null; target: string | null }>,
  cluster: NodesInRoles,
): Pick<FaultStep, 'aim' | 'standIn' | 'cue'> {
  if (cue?.on !== 'answer' || plan.on !== 'nodes' || !hasSeveralRoles(cluster)) return {};
  const { fault } = plan;
  const wanted = parseExchange(cue.text ?? '');
  const isHit = (node: string): boolean =>
    hitNodes(fault).includes(node) || (hitLinks(fault).length > 0 && isAround(fault, node));
  for (const end of wanted === null ? (['caller'] as const) : (['caller', 'callee'] as const)) {
    const ends = wanted === null ? cluster.nodes : nodesCalled(wanted[end], cluster);
    const standIn = ends.flatMap((node) => peersOf(cluster, node)).find(isHit) ?? '';
    const peers = peersOf(cluster, standIn);
    if (peers.every(isHit)) continue;
    const own = { ...cue, ...(end === 'callee' && { isOfCallee: true }) };
    const words = target?.split(/[\s<>:]+/) ?? ['one'];
    const isOpen = words.includes('one') || words.includes(roleOfNode(cluster, standIn)?.name ?? '');
    if (isOpen && isAround(fault, standIn) && (end === 'caller' || (cue.among ?? cue.at) === undefined))
      return { aim: 'cue', standIn, cue: { among: peers, ...own } };
    const among = ends.filter(isHit);
    return among.length === 0 || (cue.among ?? cue.at) !== undefined ? {} : { cue: { ...own, among } };
  }
  return {};
}

/** Whether a fault was meant for the node that asks, and has hit another one of the `wanted` callers. */
export function hasMissedCaller(fault: WindowFault, seen: Exchange, wanted: Exchange, cluster: NodesInRoles): boolean {
  const hit: readonly string[] = 'nodes' in fault ? fault.nodes : [];
  const isOnCallers = nodesCalled(wanted.caller, cluster).some((node) => hit.includes(node));
  return isOnCallers && !hit.includes(seen.caller) && !hit.includes(seen.callee);
}
