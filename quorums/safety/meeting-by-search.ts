import { fullNodeSet, type NodeSet } from '../node-set.ts';
import { type LeaveOuts, leaveOutsOf } from './leave-out.ts';
import type { QuorumSide } from './quorum-side.ts';
import type { ExaminationLimits, Meeting } from './smallest-meeting.ts';

const searchStepsMax = 1_000_000;

/** The existence of an intersection matters more than its size, so the search for the size gets fewer steps. */
const membersStepsMax = 100_000;

/**
 * Works for every system. The search assigns the nodes one by one. Each node is in all quorums or missing from exactly one,
 * because removing it from more never makes the intersection smaller. It first looks for quorums that share no node, then for
 * quorums that share one, and so on.
 */
export function meetingBySearch(sides: readonly QuorumSide[], { steps = searchStepsMax }: ExaminationLimits): Meeting {
  const search = new Search(sides);
  if (!meetsBySums(sides)) {
    const apart = search.quorums(0, steps);
    if (apart === 'gave up') return { kind: 'undecided', steps };
    if (apart !== null) return { kind: 'apart', quorums: apart, members: 0 };
  }
  for (let members = 1; members <= search.nodes; members += 1) {
    const found = search.quorums(members, Math.min(steps, membersStepsMax));
    if (found === 'gave up') break;
    if (found !== null) return { kind: 'meet', quorums: found, members };
  }
  return { kind: 'meet', quorums: null, members: null };
}

/** With the same weights, k quorums share a node if their total weight is more than k - 1 times the weight of all nodes. */
function meetsBySums(sides: readonly QuorumSide[]): boolean {
  let excess = 0;
  let total = 0;
  let weights: string | undefined;
  for (const { system, phase } of sides) {
    if (system.kind !== 'weighted') return false;
    weights ??= system.weights.join();
    if (system.weights.join() !== weights) return false;
    total = system.weights.reduce((sum, weight) => sum + weight, 0);
    excess += (system[phase] ?? total + 1) - total;
  }
  return excess + total > 0;
}

class Search {
  readonly nodes: number;
  readonly #outs: LeaveOuts;
  /** Two fast quorums of one system are interchangeable. */
  readonly #lastAreAlike: boolean;
  /** For each place and combination of states, the number of shared nodes for which no quorums exist. */
  readonly #tooFew = new Map<string, number>();
  #stepsLeft = 0;

  constructor(sides: readonly QuorumSide[]) {
    this.#outs = leaveOutsOf(sides);
    this.nodes = this.#outs.order.length;
    const [last, other] = sides.toReversed();
    this.#lastAreAlike = last?.system === other?.system && last?.phase === other?.phase;
  }

  /** Finds quorums that share at most `shared` nodes; null if there are none. */
  quorums(shared: number, steps: number): readonly NodeSet[] | null | 'gave up' {
    this.#stepsLeft = steps;
    const leftOut = this.#outs.sides.map(() => 0);
    const found = this.#from(
      0,
      this.#outs.sides.map(({ start }) => start),
      shared,
      leftOut,
    );
    if (found === null) return 'gave up';
    return found ? leftOut.map((set) => fullNodeSet(this.nodes) & ~set) : null;
  }

  /** Assigns the nodes from `place` on, and records in `leftOut` which nodes each quorum excludes. Null if the search gave up. */
  #from(place: number, states: readonly number[], shared: number, leftOut: NodeSet[]): boolean | null {
    const node = this.#outs.order[place];
    if (node === undefined) return true;
    const key = this.#key(place, states);
    if ((this.#tooFew.get(key) ?? -1) >= shared) return false;
    if (this.#stepsLeft === 0) return null;
    this.#stepsLeft -= 1;
    for (const side of leftOut.keys()) {
      const after = this.#after(node, states, side);
      const found = after === null ? false : this.#from(place + 1, after, shared, leftOut);
      if (found === true) leftOut[side] = (leftOut[side] ?? 0) | (1 << node);
      if (found !== false) return found;
    }
    if (shared > 0) {
      const after = this.#after(node, states, null);
      const found = after === null ? false : this.#from(place + 1, after, shared - 1, leftOut);
      if (found !== false) return found;
    }
    this.#tooFew.set(key, shared);
    return false;
  }

  /** The states after `node` is left out of one side, or of none; null if that side is then no quorum. */
  #after(node: number, states: readonly number[], leftOutOf: number | null): readonly number[] | null {
    const after: number[] = [];
    for (const [side, { next }] of this.#outs.sides.entries()) {
      const state = next(states[side] ?? 0, node, side === leftOutOf);
      if (state === null) return null;
      after.push(state);
    }
    return after;
  }

  #key(place: number, states: readonly number[]): string {
    const [last = 0, other = 0, ...others] = states.toReversed();
    const isTurned = this.#lastAreAlike && last > other;
    return `${place} ${isTurned ? `${other} ${last}` : `${last} ${other}`} ${others.join(' ')}`;
  }
}
