import { type NodeSet, nodeSetSize } from '../node-set.ts';
import { nodeNames, nodeSetOf } from '../systems/nodes.ts';
import { meetingBySearch } from './meeting-by-search.ts';
import { meetingBySizes } from './meeting-by-sizes.ts';
import { minimalQuorum, type QuorumSide, quorumTest } from './quorum-side.ts';

/**
 * The smallest intersection of one quorum from each of several sides. There are three results: quorums that share no node
 * (`members` is 0 or, for systems with sizes, minus the number of missing members); quorums that share the fewest nodes (null if
 * too expensive to find); or the search took too long.
 */
export type Meeting =
  | Readonly<{ kind: 'apart'; quorums: readonly NodeSet[]; members: number }>
  | Readonly<{ kind: 'meet'; quorums: readonly NodeSet[]; members: number }>
  | Readonly<{ kind: 'meet'; quorums: null; members: null }>
  | Readonly<{ kind: 'undecided'; steps: number }>;

/** The limit of the search. */
export type ExaminationLimits = Readonly<{
  /** Maximum number of choices examined for one requirement. The default takes about a second. */
  steps?: number;
}>;

/**
 * Chooses a quorum from each of two or three `sides` so that they have as few nodes in common as possible. The answer
 * is exact, and the quorums are minimal. All sides are over the same nodes.
 */
export function smallestMeeting(sides: readonly QuorumSide[], limits: ExaminationLimits): Meeting {
  const meeting = meetingBySizes(sides) ?? meetingByLists(sides, limits) ?? meetingBySearch(sides, limits);
  if (meeting.kind === 'undecided' || meeting.quorums === null) return meeting;
  const quorums = meeting.quorums.map((quorum, index) => {
    const side = sides[index];
    return side === undefined ? quorum : minimalQuorum(quorum, quorumTest(side));
  });
  return { ...meeting, quorums };
}

const listStepsMax = 50_000_000;

/** For explicit systems: compares all pairs or triples of listed quorums. Null for other systems. */
function meetingByLists(sides: readonly QuorumSide[], { steps = listStepsMax }: ExaminationLimits): Meeting | null {
  const lists: (readonly NodeSet[])[] = [];
  for (const { system, phase } of sides) {
    if (system.kind !== 'explicit') return null;
    const nodes = nodeNames(system);
    lists.push((system[phase] ?? []).map((quorum) => nodeSetOf(quorum, nodes)));
  }
  const [first = [], second = [], third] = lists;
  // Two fast quorums of one system need not be tried in both orders.
  const areAlike = sides[1]?.system === sides[2]?.system && sides[1]?.phase === sides[2]?.phase;
  let stepsLeft = steps;
  let closest: readonly NodeSet[] = [];
  let members = Infinity;
  for (const one of first) {
    for (const [index, two] of second.entries()) {
      const both = one & two;
      for (const three of third?.slice(areAlike ? index : 0) ?? [both]) {
        if (stepsLeft === 0) return { kind: 'undecided', steps };
        stepsLeft -= 1;
        const shared = both & three;
        if (nodeSetSize(shared) >= members) continue;
        closest = third === undefined ? [one, two] : [one, two, three];
        members = nodeSetSize(shared);
        if (members === 0) return { kind: 'apart', quorums: closest, members };
      }
    }
  }
  return { kind: 'meet', quorums: closest, members };
}
