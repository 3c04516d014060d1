import { assertNever } from '#foundation';
import type { Fault } from '#ports';
import type { NodeSet, QuorumFamily } from '#quorums';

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
  const prediction = predictFromView(viewUnder(faults, nodes), nodes, family);
  return prediction === 'must' && faults.some(isVague) ? 'may' : prediction;
}

/** Whether a fault makes links or nodes work only intermittently or poorly. */
function isVague(fault: Fault): boolean {
  return fault.kind === 'link' || fault.kind === 'restart' || fault.kind === 'starve' || fault.kind === 'disk';
}

function predictFromView(
  { live, hears, clientsReach }: View,
  nodes: readonly string[],
  family: QuorumFamily,
): ProgressPrediction {
  const mutual = (a: string, b: string): boolean => a === b || (hears(a, b) && hears(b, a));
  const reachable = live.filter(clientsReach);
  if (reachable.length === 0) return 'cannot';

  const setOf = (members: readonly string[]): NodeSet =>
    members.reduce((set, member) => set | (1 << nodes.indexOf(member)), 0);
  const isEnough = (members: readonly string[]): boolean => {
    const set = setOf(members);
    return family.isPhase1(set) && family.isClassic(set);
  };
  const others = (node: string): readonly string[] => live.filter((other) => other !== node);
  if (reachable.some((node) => hasClique([node], others(node), { isEnough, mutual }))) return 'must';

  const mayChoose = live.some((coordinator) => {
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

function viewUnder(faults: readonly Fault[], nodes: readonly string[]): View {
  const down = new Set(faults.flatMap(nodesDown));
  const grudges = faults.flatMap((fault) => (fault.kind === 'partition' ? [fault.grudge] : []));
  const hears = (receiver: string, sender: string): boolean =>
    !grudges.some((grudge) => grudge[receiver]?.includes(sender));
  return {
    live: nodes.filter((node) => !down.has(node)),
    hears,
    clientsReach: (node) => hears(node, 'clients'),
  };
}

/** The nodes that are inactive while the fault is in force. */
function nodesDown(fault: Fault): readonly string[] {
  switch (fault.kind) {
    case 'kill':
    case 'pause':
    case 'power':
    case 'own':
      return fault.nodes;
    case 'partition':
    case 'link':
    case 'restart':
    case 'starve':
    case 'disk':
    case 'clock': // quorums do not depend on the time
    case 'quorums': // a safe setting needs no more than all nodes
      return [];
    default:
      return assertNever(fault);
  }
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
