import type { QuorumTest } from '../family.ts';
import type { QuorumSystem } from '../systems/system.ts';
import { type LeaveOut, leaveOutsOf } from './leave-out.ts';

/**
 * Tests whether the reports of a set of nodes settle every collision of a fast round, whatever they say: any two fast quorums
 * have a common member in the set. Otherwise two values may have been chosen by the votes of the silent nodes. Every phase-1
 * quorum of a safe system is such a set, but smaller ones may be sufficient. protocol.md 3.2.
 * @throws QuorumSettingError for an invalid system
 */
export function settlingReports(system: QuorumSystem): QuorumTest {
  const { order, after, start } = pairsOfFastQuorums(system);
  return (set) => {
    let pairs = start;
    for (const node of order) pairs = after(pairs, node, (set & (1 << node)) === 0);
    return pairs.length === 0;
  };
}

/** Limits time and memory. Long lists of quorums and large weights exceed it. */
const pairsMax = 50_000;

/** The same sets node by node, in the order of `leaveOutsOf`; null if there are too many states. */
export function settlingLeaveOut(system: QuorumSystem): LeaveOut | null {
  if (system.kind === 'cardinality') return settlingSizes(system, system.fast ?? 0);
  const { order, after, start } = pairsOfFastQuorums(system);
  const settled = 0;
  /** For each state, the next one if the node is kept, and if it is left out. */
  const table: (readonly [kept: number | null, leftOut: number | null])[] = [[settled, settled]];
  let level: readonly Pairs[] = [start];
  let pairsSeen = 0;
  for (const [place, node] of order.entries()) {
    const isLast = place === order.length - 1;
    const firstLater = table.length + level.length;
    const later = new Map<string, Readonly<{ state: number; pairs: Pairs }>>();
    const stateOf = (pairs: Pairs): number | null => {
      if (pairs.length === 0) return settled;
      if (isLast) return null;
      const key = pairs.join(' ');
      const state = later.get(key)?.state ?? firstLater + later.size;
      later.set(key, { state, pairs });
      return state;
    };
    for (const pairs of level) {
      pairsSeen += pairs.length;
      if (pairsSeen > pairsMax) return null;
      table.push([stateOf(after(pairs, node, false)), stateOf(after(pairs, node, true))]);
    }
    level = [...later.values()].map(({ pairs }) => pairs);
  }
  return { start: 1, next: (state, _node, isLeftOut) => table[state]?.[isLeftOut ? 1 : 0] ?? null };
}

/** At least 2(N - F) + 1 nodes, because two fast quorums may have only 2F - N members in common. */
function settlingSizes(system: Extract<QuorumSystem, { kind: 'cardinality' }>, fast: number): LeaveOut | null {
  const phase1 = 2 * (system.nodes - fast) + 1;
  return leaveOutsOf([{ system: { ...system, phase1 }, phase: 'phase1' }]).sides[0] ?? null;
}

/** For each of two quorums, whether a node is missing from it. */
type Missing = readonly (readonly [one: boolean, other: boolean])[];
const inBoth: Missing = [[false, false]];
const inEither: Missing = [
  [true, false],
  [false, true],
];

/** States of two fast quorums, written `state state` with the smaller one first. */
type Pairs = readonly string[];

/**
 * All pairs of fast quorums whose common members are silent. Each node that reports is missing from one of the two. If no pair
 * is left, the reports settle every collision.
 */
function pairsOfFastQuorums(system: QuorumSystem): Readonly<{
  order: readonly number[];
  start: Pairs;
  after: (pairs: Pairs, node: number, isSilent: boolean) => Pairs;
}> {
  const { order, sides } = leaveOutsOf([{ system, phase: 'fast' }]);
  const [fast] = sides;
  const next = (state: number, node: number, isLeftOut: boolean): number | null =>
    fast?.next(state, node, isLeftOut) ?? null;
  const after = (pairs: Pairs, node: number, isSilent: boolean): Pairs => {
    const found = new Set<string>();
    for (const pair of pairs) {
      const [one = 0, other = 0] = pair.split(' ').map(Number);
      for (const [isOutOfOne, isOutOfOther] of isSilent ? inBoth : inEither) {
        const first = next(one, node, isOutOfOne);
        const second = next(other, node, isOutOfOther);
        if (first !== null && second !== null) found.add(`${Math.min(first, second)} ${Math.max(first, second)}`);
      }
    }
    return [...found].toSorted();
  };
  const start = fast?.start ?? 0;
  return { order, start: [`${start} ${start}`], after };
}
