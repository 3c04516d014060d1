import type { FaultStage, Grudge } from '#interfaces';
import { completeGrudge, grudgeOf, mute, without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';
import { cutOff, quorumPartition } from './quorum-cuts.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import type { Picker, QuorumVariant } from './quorum-variant.ts';
import { asleep, quietStage, stageMs, untilLedBy } from './stage-parts.ts';

/**
 * The stages after which a new leader has to choose between votes of different rounds. A minority around the old leader votes for some
 * values. The other nodes elect a successor and choose other values in the same instances, which only the successor learns. Then a phase-1
 * quorum with as many of the old votes as possible has to find the chosen values. null: the quorums do not allow it. Pure.
 */
export function contestedClassic(
  picker: Picker,
  quorums: NamedQuorums,
  moment: QuorumMoment,
): readonly FaultStage[] | null {
  const roles = classicRoles(picker, quorums, moment);
  if (roles === null) return null;
  const { nodes } = quorums;
  const { leader } = moment;
  const { minority, electors, next, path, voters, reporters, witnesses } = roles;
  const cut = (grudge: Grudge) => quorumPartition('contested-classic', grudge);
  const apart = cut(cutOff(nodes, electors));
  const exact = cut(starAround(next, voters, nodes));
  // A minority that is awake tries ever higher rounds, and so wins the last election.
  const candidate =
    picker === 'older' ? leader : (witnesses.find((node) => quorums.frontNodes.includes(node)) ?? leader);
  const sleeping = candidate === leader ? [] : minority;
  const idle = asleep(sleeping);
  return [
    quietStage,
    { name: 'a minority votes', faults: [apart], forMs: stageMs.votes, clientsAt: [leader] },
    { name: 'the others elect a leader', faults: [apart, ...idle], ...untilLedBy(electors) },
    { name: `an exact ${path} quorum`, faults: [exact, ...idle], forMs: stageMs.votes, clientsAt: [] },
    {
      name: 'the witnesses sleep while the leader asks for votes',
      faults: [exact, ...idle, ...asleep(witnesses)],
      forMs: stageMs.asleep,
      clientsAt: [next],
    },
    {
      name: 'they vote, and only the leader learns the result',
      faults: [exact, ...idle, cut(mute(nodes, [next]))],
      forMs: stageMs.votes,
      clientsAt: [],
      readyWithinMs: 0,
    },
    ...pickStages('contested-classic', quorums, {
      reporters,
      witnesses,
      picker: candidate,
      knowing: next,
      sleeping,
    }),
  ];
}

/**
 * `minority`: the nodes with the old votes. `electors`: all others, and `next` the leader that they elect. `voters`: its quorum on `path`.
 * `reporters`: the phase-1 quorum of the pick. `witnesses`: the voters among them.
 */
type ClassicRoles = Readonly<
  Record<'minority' | 'electors' | 'voters' | 'reporters' | 'witnesses', readonly string[]> & {
    next: string;
    path: 'classic' | 'fast';
  }
>;

/** The part of each node in `contestedClassic`. null: the quorums do not allow it. */
export function classicRoles(
  picker: Picker,
  quorums: NamedQuorums,
  { leader, order, successor }: QuorumMoment,
): ClassicRoles | null {
  const { nodes } = quorums;
  const others = without(order, [leader]);
  if (!quorums.hold('leader-change', others) || !quorums.hold('classic', others)) return null;
  const electors = quorums.smallest(['leader-change', 'classic'], others, others);
  const minority = without([leader, ...others], electors);
  const [next = leader] =
    successor === undefined ? electors.filter((node) => quorums.frontNodes.includes(node)) : [successor];
  if (!quorums.hold('leader-change', without(nodes, [next]))) return null;
  // A successor that could reach a fast quorum may have opened a fast round. It cannot leave that with only a classic quorum.
  const path = picker === 'newer' && quorums.hold('fast', electors) ? 'fast' : 'classic';
  const voters = quorums.smallest(path, electors, without(electors, [next]));
  const spared = without([...voters, ...without(electors, voters), ...minority], [leader, next]);
  const reporters = quorums.smallest('leader-change', without(nodes, [next]), spared);
  const witnesses = voters.filter((node) => reporters.includes(node));
  return { minority, electors, next, path, voters, reporters, witnesses };
}

/**
 * The stages after which a new leader has to count the votes of a fast round. Exactly one fast quorum votes for some values, and all other
 * nodes vote for other values in the same instances. A phase-1 quorum with as few of the first as possible has to find the chosen values.
 * null: the quorums do not allow it. Pure.
 */
export function contestedFast(
  picker: Picker,
  quorums: NamedQuorums,
  { leader, order, losesData = false }: QuorumMoment,
): readonly FaultStage[] | null {
  const { nodes } = quorums;
  const others = without(order, [leader]);
  if (!quorums.hold('leader-change', others)) return losesData ? null : splitWithoutLeader(quorums, leader, others);
  const voters = quorums.smallestWith('fast', leader, others);
  const proposes = (node: string): boolean => quorums.frontNodes.includes(node);
  const minority = without(others, voters ?? nodes);
  const dissenter = minority.find(proposes);
  if (voters === null || dissenter === undefined || !minority.some((node) => quorums.isAcceptor(node))) return null;
  const followers = others.filter((node) => voters.includes(node));
  const home = followers.find(proposes) ?? leader;
  const spared = [...followers, ...without(others, [...followers, dissenter])];
  const reporters = quorums.smallest('leader-change', others, spared);
  const witnesses = followers.filter((node) => reporters.includes(node));
  // The witnesses hear only the proposals, so they do not learn the result.
  const unaware = grudgeOf(witnesses.map((node) => [node, without(voters, [node, home])]));
  const faults = [cutOff(nodes, voters), unaware].map((grudge) => quorumPartition('contested-fast', grudge));
  return [
    quietStage,
    { name: 'the votes of a fast round split', faults, forMs: stageMs.votes, clientsAt: [home, dissenter] },
    ...pickStages('contested-fast', quorums, {
      reporters,
      witnesses,
      picker: picker === 'older' ? dissenter : (witnesses.find(proposes) ?? dissenter),
      knowing: leader,
      sleeping: [],
    }),
  ];
}

/** Every phase-1 quorum has the leader, so it must not learn the result. Its restart drops the votes that are on their way to it. */
function splitWithoutLeader(
  quorums: NamedQuorums,
  leader: string,
  others: readonly string[],
): readonly FaultStage[] | null {
  if (!quorums.hold('fast', others) || !quorums.isAcceptor(leader)) return null;
  const voters = quorums.smallest('fast', others, others);
  const [home = leader] = voters;
  const [dissenter = leader] = without(others, voters);
  const unaware = grudgeOf(voters.map((node) => [node, without(voters, [node, home])]));
  const cuts = [cutOff(quorums.nodes, voters), unaware].map((grudge) => quorumPartition('contested-fast', grudge));
  return [
    quietStage,
    { name: 'the votes of a fast round split', faults: cuts, forMs: stageMs.votes, clientsAt: [home, dissenter] },
    { name: 'the leader is down', faults: [...cuts, { kind: 'kill', nodes: [leader] }], forMs: null },
  ];
}

/** `knowing`: the leader that has learned the chosen values. `sleeping`: the nodes that are paused already. */
type PickRoles = Readonly<
  Record<'reporters' | 'witnesses' | 'sleeping', readonly string[]> & Record<'picker' | 'knowing', string>
>;

/** The reporters elect a leader, and go on without `knowing`. `picker` becomes a candidate while the others sleep, so it usually wins. */
function pickStages(variant: QuorumVariant, quorums: NamedQuorums, pick: PickRoles): readonly FaultStage[] {
  const { reporters, witnesses, picker, knowing, sleeping } = pick;
  const { nodes } = quorums;
  // Each other node is alone, so that `knowing` tells nobody.
  const only = (members: readonly string[]) =>
    quorumPartition(variant, completeGrudge([members, ...without(nodes, members).map((node) => [node])]));
  const rest = without(nodes, [knowing]);
  const deciding = quorums.hold('classic', rest)
    ? quorums.smallest('classic', rest, without(rest, reporters))
    : reporters;
  // With unsafe quorums the reporters may have no chosen vote. The other voters then sleep through the election, which they would correct.
  const late = witnesses.length === 0 ? without(deciding, reporters) : [];
  const electing = [only([...reporters, ...late]), ...asleep(late)];
  const candidacy = {
    faults: [...electing, ...asleep(sleeping), ...asleep(without(reporters, [picker, ...sleeping]))],
    forMs: stageMs.candidacy,
    clientsAt: [],
  };
  return [
    { name: `${picker} becomes a candidate`, ...candidacy },
    // Their first answers may be lost with their old connections.
    { name: 'the others connect to it', faults: electing, forMs: stageMs.votes, clientsAt: [], readyWithinMs: 0 },
    { name: `${picker} tries again`, ...candidacy },
    { name: 'a phase-1 quorum reports different votes', faults: electing, ...untilLedBy(reporters) },
    { name: 'the new leader goes on', faults: [only(deciding)], forMs: null },
  ];
}

/** Cuts all links but those between `centre` and the other `members`. The remaining nodes stay connected to each other. */
function starAround(centre: string, members: readonly string[], nodes: readonly string[]): Grudge {
  const heardBy = (node: string): readonly string[] => {
    if (!members.includes(node)) return without(nodes, members);
    return node === centre ? members : [centre, node];
  };
  return grudgeOf(nodes.map((node) => [node, without(nodes, heardBy(node))]));
}
