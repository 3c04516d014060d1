import { fullNodeSet, type NodeSet, nodeSetSize } from '../node-set.ts';
import { type LeaveOut, leaveOutsOf } from '../safety/leave-out.ts';
import type { QuorumSide } from '../safety/quorum-side.ts';
import { smallestMeeting } from '../safety/smallest-meeting.ts';
import { assertMeaningfulSystem } from '../systems/meaningful-system.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { byPath, type PathPhase, type PathSide, type QuorumPath } from './quorum-paths.ts';

/** The number of crashes that a path survives in the worst case, and a smallest set of nodes whose crash stops it. */
export type CrashTolerance = Readonly<{ survived: number; blockedBy: NodeSet }>;

/**
 * The crashes that each path survives in the worst case, assuming that a live node leads. Null: the path exists only with fast
 * rounds, the result is too expensive to compute, or some collisions cannot be settled even if all nodes report, because two fast
 * quorums are disjoint. Exact for every system. @throws QuorumSettingError for an invalid system
 */
export function crashTolerance(system: QuorumSystem): Readonly<Record<QuorumPath, CrashTolerance | null>> {
  assertMeaningfulSystem(system);
  return byPath(system, (phases) => toleranceOf(system, phases));
}

/** The crashes after which a quorum of each of `phases` is left. Null as for `crashTolerance`. */
export function toleranceOf(system: QuorumSystem, phases: readonly PathPhase[]): CrashTolerance | null {
  const blocking = phases.map((phase) => blockingSet({ system, phase }));
  const [blockedBy = null] = blocking.toSorted((one, other) => nodeSetSize(one ?? 0) - nodeSetSize(other ?? 0));
  return blockedBy === null ? null : { survived: nodeSetSize(blockedBy) - 1, blockedBy };
}

function blockingSet({ system, phase }: PathSide): NodeSet | null {
  return phase === 'reports' ? smallestUnsettled(system) : smallestBlockingSet({ system, phase });
}

/** A smallest set of nodes whose missing reports can leave a collision unresolved: the intersection of two fast quorums. */
function smallestUnsettled(system: QuorumSystem): NodeSet | null {
  if (system.kind === 'cardinality') return fullNodeSet(Math.max(0, 2 * (system.fast ?? 0) - system.nodes)) || null;
  const fast = { system, phase: 'fast' } as const;
  const meeting = smallestMeeting([fast, fast], {});
  if (meeting.kind !== 'meet' || meeting.quorums === null) return null;
  return meeting.quorums.reduce((common, quorum) => common & quorum);
}

/** A smallest set of nodes that intersects every quorum; null if too expensive to find. */
export function smallestBlockingSet(side: QuorumSide): NodeSet | null {
  const { order, sides } = leaveOutsOf([side]);
  const [out] = sides;
  if (out === undefined) return 0;
  const { kind } = side.system;
  return kind === 'cardinality' || kind === 'weighted' ? firstThatBlock(order, out) : fewestThatBlock(order, out);
}

/** The heaviest nodes first: no other set of the same size has more weight. */
function firstThatBlock(order: readonly number[], out: LeaveOut): NodeSet {
  let [state, blocking]: [number | null, NodeSet] = [out.start, 0];
  for (const node of order) {
    if (state === null) break;
    state = out.next(state, node, true);
    blocking |= 1 << node;
  }
  return blocking;
}

const statesMax = 200_000;

/**
 * Goes through the nodes and keeps the smallest removed set for each state. A removed set without a next state blocks all
 * quorums.
 */
function fewestThatBlock(order: readonly number[], out: LeaveOut): NodeSet | null {
  let blocking = order.reduce<NodeSet>((set, node) => set | (1 << node), 0);
  let reached = new Map<number, NodeSet>([[out.start, 0]]);
  for (const node of order) {
    const later = new Map<number, NodeSet>();
    for (const [state, leftOut] of reached) {
      for (const set of [leftOut, leftOut | (1 << node)]) {
        if (nodeSetSize(set) >= nodeSetSize(blocking)) continue;
        const next = out.next(state, node, set !== leftOut);
        if (next === null) blocking = set;
        else if (nodeSetSize(set) < nodeSetSize(later.get(next) ?? blocking)) later.set(next, set);
      }
    }
    if (later.size > statesMax) return null;
    reached = later;
  }
  return blocking;
}
