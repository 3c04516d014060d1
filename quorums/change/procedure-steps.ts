import { fullNodeSet } from '../node-set.ts';
import { majorityOf, simplestForm } from '../systems/groups.ts';
import { nodeNames, nodeSetOf } from '../systems/nodes.ts';
import { quorumFamily } from '../systems/quorum-family.ts';
import type { QuorumSystem } from '../systems/system.ts';

/**
 * How a cluster agrees on other members through its log. `learners`: one member at a time, and a new one votes only when it has caught up.
 * `reconfig`: the new nodes start without a vote, and then one request sets all members and quorums.
 */
export type Procedure = 'learners' | 'reconfig';

/**
 * One thing that an operator does. `after`: the quorums that count when it is done.
 *
 * - `learn`: the node is added as a learner, and starts without data. `promote`: it gets its vote.
 * - `remove`: the member is removed, and ends. `isReplaced`: another one takes its place later, so it may well be dead.
 * - `start`: the node starts without data and without being a member. `stop`: it ends after it has left.
 * - `reconfigure`: the cluster is asked for the quorums `after`.
 */
export type ProcedureStep = Readonly<{ after: QuorumSystem }> &
  Readonly<
    | { kind: 'learn' | 'promote' | 'start' | 'stop'; node: string }
    | { kind: 'remove'; node: string; isReplaced: boolean }
    | { kind: 'reconfigure' }
  >;

/** The nodes of both ends, if the quorums do not name them. */
type Members = Readonly<Record<'before' | 'after', readonly string[]>>;

/** The steps from `today` to `candidate`. A certificate prints this list, and the test of the change performs it. */
export function procedureSteps(
  procedure: Procedure,
  today: QuorumSystem,
  candidate: QuorumSystem,
  { before, after }: Members = { before: nodeNames(today), after: nodeNames(candidate) },
): readonly ProcedureStep[] {
  const joining = after.filter((node) => !before.includes(node));
  const leaving = before.filter((node) => !after.includes(node));
  if (procedure === 'learners') return learnerSteps(before, joining, leaving);
  return [
    ...joining.map((node): ProcedureStep => ({ kind: 'start', node, after: today })),
    ...[...withoutNeededObservers(today, candidate), candidate].map(
      (quorums): ProcedureStep => ({ kind: 'reconfigure', after: quorums }),
    ),
    ...leaving.map((node): ProcedureStep => ({ kind: 'stop', node, after: candidate })),
  ];
}

/** With fewer members, the rest would be a single node or none. */
const removesFirstFrom = 3;

/** A cluster may refuse a new member while an old one is down, so as many members as may be down leave before any joins. */
function learnerSteps(
  first: readonly string[],
  joining: readonly string[],
  leaving: readonly string[],
): readonly ProcedureStep[] {
  let members = first;
  const remove = (node: string | undefined, isReplaced: boolean): readonly ProcedureStep[] => {
    if (node === undefined) return [];
    members = members.filter((member) => member !== node);
    return [{ kind: 'remove', node, isReplaced, after: majorityOf(members) }];
  };
  const add = (node: string): readonly ProcedureStep[] => {
    const learn = { kind: 'learn', node, after: majorityOf(members) } as const;
    members = [...members, node];
    return [learn, { kind: 'promote', node, after: majorityOf(members) }];
  };
  const left = leaving.toReversed();
  const downMax = joining.length === 0 ? 0 : Math.floor((first.length - 1) / 2);
  const early = left.splice(0, downMax).flatMap((node) => remove(node, true));
  const growing = joining.flatMap((node) => [
    ...(members.length >= Math.max(first.length, removesFirstFrom) ? remove(left.shift(), true) : []),
    ...add(node),
  ]);
  return [...early, ...growing, ...left.flatMap((node) => remove(node, false))];
}

/**
 * A quorum of the new setting has to confirm the request, and an observer confirms nothing. If the observers that get a vote are needed for
 * that, an earlier request removes them, and they go on as followers without a vote.
 */
function withoutNeededObservers(today: QuorumSystem, candidate: QuorumSystem): readonly QuorumSystem[] {
  if (today.kind !== 'groups') return [];
  const stillObserving = candidate.kind === 'groups' ? candidate.observers : [];
  const promoted = nodeNames(candidate).filter(
    (node) => today.observers.includes(node) && !stillObserving.includes(node),
  );
  const family = quorumFamily(candidate);
  if (family.isClassic(fullNodeSet(family.nodes) & ~nodeSetOf(promoted, nodeNames(candidate)))) return [];
  const stays = (node: string): boolean => !promoted.includes(node);
  return [
    simplestForm({
      ...today,
      nodes: today.nodes.filter(stays),
      weights: today.weights.filter((_, place) => stays(today.nodes[place] ?? '')),
      groups: today.groups.map((group) => ({ ...group, nodes: group.nodes.filter(stays) })),
      observers: today.observers.filter(stays),
    }),
  ];
}
