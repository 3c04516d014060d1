import { nodeNames, type QuorumSystem } from '#quorums';
import { type QuorumKind, type QuorumThresholds, quorumThresholds, type Threshold } from './quorum-thresholds.ts';

/** With more nodes there are too many sets to keep an answer for each. */
const answeredNodesMax = 12;

/** Answers the oracles' questions about the quorums of a system without listing them. Sets are bit masks; bit i is node i. */
export class QuorumMasks {
  readonly #all: number;
  readonly #quorums: Readonly<Record<QuorumKind, QuorumThresholds>>;
  readonly #answers: Readonly<Record<QuorumKind, Int8Array>>;
  readonly #meetings = new Map<number, boolean>();

  constructor(system: QuorumSystem) {
    const nodes = nodeNames(system).length;
    const size = nodes <= answeredNodesMax ? 2 ** nodes : 0;
    this.#all = 2 ** nodes - 1;
    this.#quorums = quorumThresholds(system);
    this.#answers = { phase1: new Int8Array(size), classic: new Int8Array(size), fast: new Int8Array(size) };
  }

  /** True when all members of some quorum are in `members`. Bits beyond the last node are ignored. */
  isHeldBy(kind: QuorumKind, members: number): boolean {
    const set = members & this.#all;
    const answers = this.#answers[kind];
    const known = answers[set];
    if (known === 1 || known === -1) return known === 1;
    const { needed, thresholds } = this.#quorums[kind];
    const isHeld = thresholds.filter((threshold) => weightOf(threshold, set) >= threshold.least).length >= needed;
    if (known !== undefined) answers[set] = isHeld ? 1 : -1;
    return isHeld;
  }

  /** True when any two fast quorums have a common node among `members`. It tries every subset of them. protocol.md 3.2. */
  doFastQuorumsMeetIn(members: number): boolean {
    const doMeet = this.#meetings.get(members) ?? !this.#canAvoid(members);
    this.#meetings.set(members, doMeet);
    return doMeet;
  }

  /** Whether `members` can be divided between two fast quorums, both of which may use all other nodes. */
  #canAvoid(members: number): boolean {
    for (let part = members; ; part = (part - 1) & members) {
      if (this.isHeldBy('fast', ~part) && this.isHeldBy('fast', ~members | part)) return true;
      if (part === 0) return false;
    }
  }
}

/** The nodes with these indices as a bit mask. */
export function maskOf(nodes: readonly number[]): number {
  return nodes.reduce((mask, node) => mask | (1 << node), 0);
}

function weightOf({ weights }: Threshold, members: number): number {
  return weights.reduce((sum, weight, node) => ((members & (1 << node)) === 0 ? sum : sum + weight), 0);
}
