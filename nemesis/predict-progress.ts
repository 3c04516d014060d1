import type { Fault } from '#interfaces';
import type { NodeSet, QuorumFamily } from '#quorums';
import { faultType } from './fault-kinds.ts';
import type { FaultEffect } from './faults/fault-type.ts';

/**
 * Whether operations succeed during a fault, predicted from the quorums. `must`: enough nodes are alive and connected to each other
 * and to clients to elect a leader and to choose values. `cannot`: no coordinator reaches a phase-2 quorum, or no client reaches a
 * node. `may`: anything between, for example a ring, in which nodes keep deposing the leader.
 */
export type ProgressPrediction = 'must' | 'may' | 'cannot';

/**
 * Predicts progress while all `faults` are in force on the cluster `nodes`, whose i-th node is bit i in the sets of `family`. Pure.
 */
export function predictProgress(
  faults: readonly Fault[],
  nodes: readonly string[],
  family: QuorumFamily,
): ProgressPrediction {
  const effects = faults.map((fault) => faultType(fault.kind).effect(fault));
  const prediction = predictFromView(viewUnder(effects, nodes), nodes, family);
  return prediction === 'must' && effects.some(({ isUnsteady }) => isUnsteady === true) ? 'may' : prediction;
}

function predictFromView(
  { live, hears, clientsReach }: View,
  nodes: readonly string[],
  family: QuorumFamily,
): ProgressPrediction {
  const mutual = (a: string, b: string): boolean => a === b || (hears(a, b) && hears(b, a));
  const coordinators = live.filter((node) => nodes.indexOf(node) < (family.frontNodes ?? nodes.length));
  const reachable = coordinators.filter(clientsReach);
  if (reachable.length === 0) return 'cannot';

  const setOf = (members: readonly string[]): NodeSet =>
    members.reduce((set, member) => set | (1 << nodes.indexOf(member)), 0);
  const isEnough = (members: readonly string[]): boolean => {
    const set = setOf(members);
    return family.isPhase1(set) && family.isClassic(set);
  };
  const others = (node: string): readonly string[] => live.filter((other) => other !== node);
  if (reachable.some((node) => hasClique([node], others(node), { isEnough, mutual }))) return 'must';

  const mayChoose = coordinators.some((coordinator) => {
    const heard = setOf(live.filter((other) => mutual(coordinator, other)));
    return family.isClassic(heard) || family.isFast(heard);
  });
  return mayChoose ? 'may' : 'cannot';
}

type View = Readonly<{
  live: readonly string[];
  hears: (receiver: string, sender: string) => boolean;
  clientsReach: (node: string) => boolean;
}>;

function viewUnder(effects: readonly FaultEffect[], nodes: readonly string[]): View {
  const down = new Set(effects.flatMap((effect) => effect.down ?? []));
  const hears = (receiver: string, sender: string): boolean =>
    !effects.some(({ cut }) => cut?.[receiver]?.includes(sender));
  return {
    live: nodes.filter((node) => !down.has(node)),
    hears,
    clientsReach: (node) => hears(node, 'clients'),
  };
}

type CliqueWanted = Readonly<{
  isEnough: (members: readonly string[]) => boolean;
  mutual: (a: string, b: string) => boolean;
}>;

/** Whether `candidates` can extend `members` to a sufficient set of fully connected nodes. */
function hasClique(members: readonly string[], candidates: readonly string[], wanted: CliqueWanted): boolean {
  if (wanted.isEnough(members)) return true;
  const fitting = candidates.filter((candidate) => members.every((member) => wanted.mutual(member, candidate)));
  if (!wanted.isEnough([...members, ...fitting])) return false;
  return fitting.some((next, index) => hasClique([...members, next], fitting.slice(index + 1), wanted));
}
