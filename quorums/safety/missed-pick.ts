import type { Picks } from '../model.ts';
import { fullNodeSet, type NodeSet } from '../node-set.ts';
import { usesFastRounds } from '../systems/fast-rounds.ts';
import { nodeNames } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { leaveOutsOf } from './leave-out.ts';
import { minimalQuorum, quorumTest } from './quorum-side.ts';

/** The `voters` choose a value in a fast round, and all other nodes vote for a rival. A leader that has `heard` these nodes may propose the rival. */
export type Miss = Readonly<{ voters: NodeSet; heard: NodeSet }>;

/** The settings of a leader and of a learner, over the same nodes. `members`: the nodes that the leader asks. */
export type PickSides = Readonly<{ leader: QuorumSystem; members: NodeSet; learner: QuorumSystem }>;

/** Limits each search to about a second. */
const statesMax = 300_000;

/**
 * A fast quorum of the learner whose value the leader can miss by this rule; null if there is none. It assumes that each phase-1 quorum of
 * the leader meets any two fast quorums of the learner.
 */
export function missedPick(picks: Picks, sides: PickSides): Miss | null | 'undecided' {
  if (!usesFastRounds(sides.learner)) return null;
  if (picks === 'most-votes') return missedByMostVotes(sides);
  return usesFastRounds(sides.leader) ? missedByThreshold(sides) : missedWithoutThreshold(sides);
}

/**
 * A value reaches the threshold if its voters and the silent nodes are a fast quorum of the leader. No node is silent at worst, so each
 * fast quorum of the learner has to be one of the leader.
 */
function missedByThreshold({ leader, members, learner }: PickSides): Miss | null | 'undecided' {
  if (JSON.stringify(fastPart(leader)) === JSON.stringify(fastPart(learner))) return null;
  const { order, sides } = leaveOutsOf([
    { system: learner, phase: 'fast' },
    { system: leader, phase: 'fast' },
  ]);
  const [choosing, picking] = sides;
  if (choosing === undefined || picking === undefined) return 'undecided';
  let ways = new Map([['', { ofLearner: choosing.start, ofLeader: picking.start, voters: fullNodeSet(order.length) }]]);
  let states = 0;
  for (const node of order) {
    const later: typeof ways = new Map();
    for (const way of ways.values()) {
      for (const isRival of [false, true]) {
        const ofLearner = choosing.next(way.ofLearner, node, isRival);
        if (ofLearner === null) continue;
        const ofLeader = picking.next(way.ofLeader, node, isRival);
        const voters = isRival ? way.voters & ~(1 << node) : way.voters;
        if (ofLeader === null) return withFewAnswers(voters, leader, members);
        later.set(`${ofLearner} ${ofLeader}`, { ofLearner, ofLeader, voters });
      }
    }
    ways = later;
    states += later.size;
    if (states > statesMax) return 'undecided';
  }
  return null;
}

function fastPart(system: QuorumSystem): object {
  return { ...system, phase1: null, classic: null };
}

/** A leader without a fast quorum takes any vote of the highest round, so no node that it asks may have voted for a rival. */
function missedWithoutThreshold({ leader, members, learner }: PickSides): Miss | null {
  const isFast = quorumTest({ system: learner, phase: 'fast' });
  const nodes = nodeNames(learner);
  const voters = [...nodes.keys()]
    .map((node) => fullNodeSet(nodes.length) & ~(1 << node))
    .findLast((others) => (members & ~others) !== 0 && isFast(others));
  return voters === undefined ? null : withFewAnswers(voters, leader, members);
}

/** The leader hears all nodes of the rival, and only as many voters as its phase 1 needs. */
function withFewAnswers(voters: NodeSet, leader: QuorumSystem, members: NodeSet): Miss {
  const isPhase1 = quorumTest({ system: leader, phase: 'phase1' });
  const rivals = members & ~voters;
  return { voters, heard: rivals | minimalQuorum(members & voters, (set) => isPhase1(set | rivals)) };
}

/** Finds the smallest lead of the chosen value. At worst, the leader hears all nodes of the rival, so only voters are silent. */
function missedByMostVotes({ leader, members, learner }: PickSides): Miss | null | 'undecided' {
  const weights = weightsOf(leader, members);
  // With the same weights, a rival that is not behind would have a fast quorum with the silent nodes, against the assumption.
  if (hasWeights(learner) && weightsOf(learner, fullNodeSet(weights.length)).join() === weights.join()) return null;
  const { order, sides } = leaveOutsOf([
    { system: learner, phase: 'fast' },
    { system: leader, phase: 'phase1' },
  ]);
  const [choosing, asking] = sides;
  if (choosing === undefined || asking === undefined) return 'undecided';
  const start = { ofLearner: choosing.start, ofLeader: asking.start, lead: 0 };
  let ways = new Map([['', { ...start, voters: fullNodeSet(order.length), heard: members }]]);
  let states = 0;
  for (const node of order) {
    const later: typeof ways = new Map();
    for (const way of ways.values()) {
      for (const [isRival, isSilent, sign] of answers) {
        const ofLearner = choosing.next(way.ofLearner, node, isRival);
        const ofLeader = asking.next(way.ofLeader, node, isSilent);
        const lead = way.lead + sign * (weights[node] ?? 0);
        const key = `${ofLearner} ${ofLeader}`;
        if (ofLearner === null || ofLeader === null || lead >= (later.get(key)?.lead ?? Infinity)) continue;
        const voters = isRival ? way.voters & ~(1 << node) : way.voters;
        later.set(key, { ofLearner, ofLeader, lead, voters, heard: isSilent ? way.heard & ~(1 << node) : way.heard });
      }
    }
    ways = later;
    states += later.size;
    if (states > statesMax) return 'undecided';
  }
  return [...ways.values()].find(({ lead }) => lead <= 0) ?? null;
}

/** What a node can be to the leader, and how its weight then changes the lead of the chosen value. */
const answers: readonly (readonly [isRival: boolean, isSilent: boolean, sign: number])[] = [
  [false, false, 1],
  [false, true, 0],
  [true, false, -1],
];

/** Whether the quorums of a system follow from one weight for each node. */
export function hasWeights({ kind }: QuorumSystem): boolean {
  return kind === 'cardinality' || kind === 'weighted';
}

/** Without weights, each member has one vote. */
function weightsOf(system: QuorumSystem, members: NodeSet): readonly number[] {
  return 'weights' in system ? system.weights : nodeNames(system).map((_, node) => (members >>> node) & 1);
}
