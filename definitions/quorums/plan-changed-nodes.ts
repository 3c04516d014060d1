import { UsageError } from '#foundation';
import type { SystemPlan } from '#harness/plan';
import type { NodesInRoles } from '#interfaces';
import type { QuorumSystem } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { type ChangeMethod, isProcedure } from './change-method.ts';
import { quorumModelOf } from './quorum-model.ts';

/** One setting of a change, with the cluster that has it. */
export type PlannedSetting = NodesInRoles & Readonly<{ quorums: QuorumSystem }>;

/**
 * The part of a plan that takes the cluster `first` through the `later` settings. `isNamed`: the user has asked for this change, so its steps
 * are measured. @throws UsageError
 */
export function planChangedNodes(
  definition: SystemDefinition,
  [first, ...later]: readonly [PlannedSetting, ...PlannedSetting[]],
  { method, isNamed }: Readonly<{ method: ChangeMethod; isNamed: boolean }>,
): Pick<SystemPlan<unknown>, 'changeTarget' | 'everyNode'> {
  const all = [first, ...later];
  const last = later.at(-1) ?? first;
  const everyNode = isProcedure(method) ? inOrderOfJoining(all) : stayingFirst(all);
  const moved = everyNode.nodes.filter((node) => all.some(({ nodes }) => !nodes.includes(node)));
  const [member] = method === 'members' ? moved : [];
  const procedure = {
    nodes: last.nodes,
    ...(member !== undefined && { member }),
    ...(isProcedure(method) && { stated: { name: method, moved } }),
  };
  const way = {
    stations: all.map(({ quorums, nodes }) => ({ quorums, nodes })),
    method: method === 'unknown' ? 'rolling-restart' : method,
    rewritesKeys: later.length > 0 && quorumModelOf(definition).catchesUp !== true,
  } as const;
  const changeTarget = { to: last.quorums, procedure, ...(isNamed && { way }) };
  const areSameNodes = all.every(({ nodes }) => nodes.join() === first.nodes.join());
  const isPlain = areSameNodes && definition.quorumModel === undefined && !isProcedure(method);
  return isPlain ? { changeTarget } : { changeTarget, everyNode };
}

/** The nodes that stay come first, so each has the same index in all lists. @throws UsageError */
function stayingFirst(all: readonly NodesInRoles[]): NodesInRoles {
  for (const [place, after] of all.entries()) {
    const before = all[place - 1] ?? after;
    const [smaller, larger] = after.nodes.length < before.nodes.length ? [after, before] : [before, after];
    if (smaller.nodes.some((node) => !larger.nodes.includes(node)))
      throw new UsageError(
        `--change-to: the nodes would be called ${after.nodes.join(', ')} instead of ${before.nodes.join(', ')}; name them in two quorum files.`,
      );
  }
  return inOrderOfJoining(all.toSorted((one, other) => one.nodes.length - other.nodes.length));
}

/** In a procedure, nodes may join and leave in one step. Today's come first, so each keeps its index among all of them. */
function inOrderOfJoining(all: readonly NodesInRoles[]): NodesInRoles {
  const roles = (all[0]?.roles ?? []).map((role, place) => ({
    ...role,
    nodes: [...new Set(all.flatMap((one) => one.roles[place]?.nodes ?? []))],
  }));
  return { nodes: roles.flatMap(({ nodes }) => nodes), roles };
}
