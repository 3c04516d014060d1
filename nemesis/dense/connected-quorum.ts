import type { Fault, NodesInRoles } from '#interfaces';
import type { QuorumFamily } from '#quorums';
import { faultTraits, faultType } from '../fault-kinds.ts';
import { clientsSender, without } from '../grudge.ts';
import { clientNodes, votingNodes } from '../roles.ts';

export type ClusterState = Readonly<{ nodes: readonly string[]; faults: readonly Fault[]; down?: readonly string[] }>;

/** The groups of running nodes between which no message passes, in either direction. */
function groupsOf({ nodes, faults, down = [] }: ClusterState): readonly (readonly string[])[] {
  const away = faults.flatMap((fault) =>
    faultTraits(fault.kind).sort === 'removing' ? (effectOf(fault).down ?? []) : [],
  );
  let groups: readonly (readonly string[])[] = [];
  for (const node of without(nodes, [...down, ...away])) {
    const isNear = (group: readonly string[]): boolean =>
      group.some((other) => hears(faults, node, other) || hears(faults, other, node));
    groups = [...groups.filter((group) => !isNear(group)), [...groups.filter(isNear).flat(), node].toSorted()];
  }
  return groups;
}

/** The nodes that most probably go on. */
export function largestGroup(state: ClusterState & NodesInRoles): readonly string[] {
  return groupsOf(state).toSorted((one, other) => votesOf(other, state) - votesOf(one, state))[0] ?? [];
}

/** How many votes a client can get through `group`. If no role votes, each node counts. */
export function votesOf(group: readonly string[], cluster: NodesInRoles): number {
  if (!clientNodes(cluster).some((node) => group.includes(node))) return 0;
  const voters = votingNodes(cluster);
  return voters.length === 0 ? group.length : voters.filter((node) => group.includes(node)).length;
}

/**
 * The nodes that have to take writes: they are a quorum, all links among them and to the clients work, and no other node can disturb them.
 * Null: there are none, or a fault only slows something down, so that nobody can tell.
 */
export function connectedQuorum(state: ClusterState, quorums: QuorumFamily): readonly string[] | null {
  const { nodes, faults } = state;
  if (faults.some((fault) => faultTraits(fault.kind).sort !== 'removing' || effectOf(fault).isUnsteady === true))
    return null;
  const isWhole = (group: readonly string[]): boolean =>
    group.every((node) => [clientsSender, ...group].every((other) => hears(faults, node, other)));
  const isQuorum = (group: readonly string[]): boolean =>
    quorums.isPhase1(setOf(group, nodes)) && quorums.isClassic(setOf(group, nodes));
  return groupsOf(state).find((group) => isWhole(group) && isQuorum(group)) ?? null;
}

/** The nodes without which no write can succeed in this state. */
export function neededNodes(state: ClusterState, quorums: QuorumFamily): readonly string[] {
  const canWrite = (group: readonly string[]): boolean =>
    quorums.isClassic(setOf(group, state.nodes)) || quorums.isFast(setOf(group, state.nodes));
  const [group = [], ...others] = groupsOf(state).filter(canWrite);
  return others.length > 0 ? [] : group.filter((node) => !canWrite(without(group, [node])));
}

function setOf(members: readonly string[], nodes: readonly string[]): number {
  return members.reduce((set, member) => set | (1 << nodes.indexOf(member)), 0);
}

function hears(faults: readonly Fault[], receiver: string, sender: string): boolean {
  return faults.every((fault) => effectOf(fault).cut?.[receiver]?.includes(sender) !== true);
}

function effectOf(fault: Fault) {
  return faultType(fault.kind).effect(fault);
}
