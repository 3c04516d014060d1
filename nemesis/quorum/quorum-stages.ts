import { assertNever } from '#foundation';
import type { Fault, FaultStage } from '#interfaces';
import { grudgeLinks, grudgeOf, without } from '../grudge.ts';
import { contestedClassic, contestedFast } from './contested-stages.ts';
import type { NamedQuorums } from './named-quorums.ts';
import { oldDataStages } from './old-data-stages.ts';
import { cutOff, quorumPartition } from './quorum-cuts.ts';
import type { QuorumMoment } from './quorum-moment.ts';
import { type QuorumChoice, quorumChoiceText } from './quorum-variant.ts';
import { restartPromised } from './restart-promised-stages.ts';
import { rivalStages } from './rival-stages.ts';
import { stageMs } from './stage-parts.ts';
import { tightSets } from './tight-sets.ts';
import { tightStages } from './tight-stages.ts';
import { variantScenes } from './variant-scenes.ts';

/** The stages of `choice` on a cluster with these quorums. null: the quorums do not allow it. Pure. */
export function quorumStages(
  choice: QuorumChoice,
  quorums: NamedQuorums,
  moment: QuorumMoment,
): readonly FaultStage[] | null {
  if (moment.isLeaderless === true && choice.variant in variantScenes) return inPlaceOfScenes(choice, quorums, moment);
  const { nodes } = quorums;
  const others = without(moment.order, [moment.leader]);
  const around = (members: readonly string[]): readonly FaultStage[] =>
    lasting(choice, quorumPartition(choice.variant, cutOff(nodes, members)));
  switch (choice.variant) {
    case 'crash':
      return crash(choice, quorums, moment);
    case 'lose-phase1': {
      if (!quorums.has('fast')) return null;
      const members = quorums.smallest('fast', nodes, others);
      return quorums.hold('leader-change', members) ? null : around(members);
    }
    case 'lose-fast': {
      const members = quorums.smallest(['leader-change', 'classic'], nodes, others);
      return !quorums.has('fast') || quorums.hold('fast', members) ? null : around(members);
    }
    case 'keep-classic': {
      const members = quorums.smallest('classic', nodes, others);
      return quorums.hold('leader-change', members) || quorums.hold('fast', members) ? null : around(members);
    }
    case 'collide':
      return collide(choice, quorums, moment);
    case 'bridge':
      return bridge(choice, quorums, moment);
    case 'tight-classic':
    case 'tight-fast':
      return (moment.hidesRounds === true ? tightPartitions : tightStages)(choice.variant, quorums, moment);
    case 'contested-classic':
      return contestedClassic(choice.picker, quorums, moment);
    case 'contested-fast':
      return contestedFast(choice.picker, quorums, moment);
    case 'restart-promised':
      return restartPromised(quorums, moment);
    case 'old-data':
      return oldDataStages(quorums, moment);
    case 'rivals':
      return rivalStages(quorums, moment);
    case 'scenes':
      return [];
    case 'long-outage':
      return nodes.length < 2 ? null : [];
    case 'one-short':
    case 'duel':
      return null;
    default:
      return assertNever(choice);
  }
}

/** Crashes the members that `path` can lose, with the leader first or last in the order, plus `excess` more nodes. */
function crash(
  choice: Extract<QuorumChoice, { variant: 'crash' }>,
  quorums: NamedQuorums,
  { leader, order, losesData = false }: QuorumMoment,
): readonly FaultStage[] | null {
  if (!quorums.has(choice.path)) return null;
  const others = without(order, [leader]);
  // Nodes that many quorums share crash first.
  const common = sharedByAll(quorums, others);
  const victimsFirst = [...common, ...without(others, common)];
  const candidates = choice.withLeader ? [leader, ...victimsFirst] : [...victimsFirst, leader];
  const living = quorums.smallest(choice.path, quorums.nodes, candidates);
  const oneMore = candidates
    .filter((node) => living.includes(node) && quorums.isAcceptor(node))
    .slice(0, choice.excess);
  const down = without(quorums.nodes, without(living, oneMore));
  if (down.length === 0 || down.includes(leader) !== choice.withLeader) return null;
  return lasting(choice, { kind: losesData ? 'pause' : 'kill', nodes: down });
}

/** The common members of a phase-1 quorum and two phase-2 quorums, chosen to share few nodes. protocol.md 3.1. */
function sharedByAll(quorums: NamedQuorums, order: readonly string[]): readonly string[] {
  const path = quorums.has('fast') ? 'fast' : 'classic';
  const smallest = (wanted: 'leader-change' | 'fast' | 'classic', spared: readonly string[]): readonly string[] =>
    quorums.smallest(wanted, quorums.nodes, spared);
  const first = smallest(path, order);
  const second = smallest(path, [...order.filter((node) => first.includes(node)), ...without(order, first)]);
  const both = first.filter((node) => second.includes(node));
  const reading = smallest('leader-change', [...order.filter((node) => both.includes(node)), ...without(order, both)]);
  return order.filter((node) => both.includes(node) && reading.includes(node));
}

/** All nodes receive the leader's messages. The proposals of two other home nodes reach two different fast quorums. */
function collide(
  choice: QuorumChoice,
  quorums: NamedQuorums,
  { leader, order }: QuorumMoment,
): readonly FaultStage[] | null {
  const { nodes } = quorums;
  const [one, two] = without(order, [leader]).filter((node) => quorums.frontNodes.includes(node));
  if (!quorums.has('fast') || one === undefined || two === undefined) return null;
  const first = quorums.smallest('fast', nodes, without(order, [leader, one]));
  const second = quorums.smallest('fast', nodes, [
    ...without(first, [leader, two]),
    ...without(order, [...first, leader, two]),
  ]);
  const grudge = grudgeOf(
    nodes.map((node) => [
      node,
      [...(first.includes(node) ? [] : [one]), ...(second.includes(node) ? [] : [two])].filter((from) => from !== node),
    ]),
  );
  return grudgeLinks(grudge).length === 0 ? null : lasting(choice, quorumPartition(choice.variant, grudge));
}

function bridge(
  choice: QuorumChoice,
  quorums: NamedQuorums,
  { leader, order, hidesRounds = false }: QuorumMoment,
): readonly FaultStage[] | null {
  const { nodes } = quorums;
  const others = without(order, [leader]);
  const voters = quorums.smallestWith('classic', leader, others);
  if (voters === null) return null;
  // In most systems only the leader talks to the others, so a bridge through it would cut no link that is in use.
  const followers = without(voters, [leader]);
  const votersFirst = [...(hidesRounds ? [leader, ...followers] : [...followers, leader]), ...without(others, voters)];
  const reporters = quorums.smallest('leader-change', nodes, votersFirst);
  const left = without(nodes, voters);
  const right = without(voters, reporters);
  if (left.length === 0 || right.length === 0) return null;
  const grudge = grudgeOf(nodes.map((node) => [node, left.includes(node) ? right : right.includes(node) ? left : []]));
  return lasting(choice, quorumPartition(choice.variant, grudge));
}

function lasting(choice: QuorumChoice, fault: Fault): readonly FaultStage[] {
  return [{ name: quorumChoiceText(choice), faults: [fault], forMs: null }];
}

/** Long enough for several decisions, and shorter than usual election timeouts. */
const exactQuorumMs = 400;

/**
 * A tight fault for nodes whose rounds and timeouts are unknown. Exactly one phase-2 quorum decides, and then exactly one phase-1 quorum
 * has to find the decisions. It uses only partitions: a node that was paused may not be ready again before it has a leader. With unsafe
 * quorums both groups go on separately. null: the quorums do not allow it around this leader. Pure.
 */
function tightPartitions(
  variant: 'tight-classic' | 'tight-fast',
  quorums: NamedQuorums,
  moment: QuorumMoment,
): readonly FaultStage[] | null {
  const path = variant === 'tight-classic' ? 'classic' : 'fast';
  const sets = tightSets(quorums, path, moment);
  if (sets === null) return null;
  const { nodes } = quorums;
  const { voters, reporters } = sets;
  const deciding = voters.length === nodes.length ? [] : [quorumPartition(variant, cutOff(nodes, voters))];
  const faults = [quorumPartition(variant, cutOff(nodes, reporters))];
  return [
    { name: `an exact ${path} quorum`, faults: deciding, forMs: exactQuorumMs },
    { name: 'an exact phase-1 quorum', faults, forMs: stageMs.election, untilLedBy: reporters },
    { name: 'it stays cut off', faults, forMs: null },
  ];
}

/**
 * For nodes without a leader whose messages cannot be held. Exactly one phase-2 quorum decides, and then the phase-1 quorum that shares the
 * fewest nodes with it is cut off. null: the quorums or the nodes allow no scenes of this kind either. Pure.
 */
function inPlaceOfScenes(
  { variant }: QuorumChoice,
  quorums: NamedQuorums,
  { leader: proposer, order, losesData = false }: QuorumMoment,
): readonly FaultStage[] | null {
  const { nodes } = quorums;
  const path = variantScenes[variant]?.isFast === true ? 'fast' : 'classic';
  if (nodes.length < 2 || !quorums.has(path) || (variant === 'restart-promised' && losesData)) return null;
  const voters = quorums.smallest(path, nodes, without(order, [proposer]));
  const reporters = quorums.smallest('leader-change', nodes, [proposer, ...voters, ...order]);
  const around = (members: readonly string[]): readonly Fault[] =>
    members.length === nodes.length ? [] : [quorumPartition(variant, cutOff(nodes, members))];
  // The last stage is probed, so it needs a cut even if every node has to promise.
  const last =
    reporters.length === nodes.length
      ? { name: 'its proposer is cut off', faults: around([proposer]) }
      : { name: 'an exact phase-1 quorum', faults: around(reporters) };
  return [
    { name: `an exact ${path} quorum`, faults: around(voters), forMs: exactQuorumMs },
    { ...last, forMs: null },
  ];
}
