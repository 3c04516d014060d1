import { fullNodeSet, type NodeSet } from '#quorums';
import { noRound, type Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Value, Vote } from './value.ts';

export type PickCase = 'K1' | 'K2a' | 'K2b' | 'K2c' | 'broken';

/** The reported vote of each acceptor, by index; null if it never voted in the instance. */
export type Reports = ReadonlyMap<number, Vote | null>;

/**
 * The value that phase 2a may carry. `forced`: only this value. `free`: any proposed value, or ANY in a fast round, preferably
 * one of `candidates` (most votes first). `broken`: two values may have been chosen, so the quorums do not intersect as required.
 */
export type Pick =
  | Readonly<{ kind: 'forced'; case: 'K2a' | 'K2b'; value: Value }>
  | Readonly<{ kind: 'free'; case: 'K1' | 'K2c'; candidates: readonly Value[] }>
  | Readonly<{ kind: 'broken'; case: 'broken'; candidates: readonly Value[] }>;

/**
 * Decides which value the 2a of `round` may carry in one instance, given the `reports` of acceptors that will not vote
 * below `round` any more. `wait`: further reports may change the answer. Nothing is or will be chosen below round `from`,
 * so votes in those rounds do not count. protocol.md 2.3.
 *
 * The reports of a phase-1 quorum always suffice. Fewer reports suffice once the silent acceptors cannot have chosen a
 * value that no report names. Collision recovery relies on this.
 */
export function decide(reports: Reports, round: Round, from: Round, rounds: Rounds): Pick | 'wait' {
  const pick = pickValue(reports, from, rounds);
  const silent = silentNodes(reports, rounds.nodes);
  if (rounds.familyOf(round).isPhase1(fullNodeSet(rounds.nodes) & ~silent)) return pick;
  const highest = highestRound(reports, from);
  const isHidden =
    rounds.holdsQuorumBetween(Math.max(highest, from - 1) as Round, round, silent) ||
    (rounds.isShared(highest) && rounds.isQuorumOf(highest, silent));
  return isHidden || pick.kind === 'broken' ? 'wait' : pick;
}

/**
 * Picks a value from these reports alone. Only the votes of the highest reported round k matter. A value may have been
 * chosen in k if its voters, together with all acceptors that did not report, contain a phase-2 quorum of k (O4). So the
 * actual number of reports counts, not the size of a phase-1 quorum. Fast Paxos section 2.2.2.
 */
export function pickValue(reports: Reports, from: Round, rounds: Rounds): Pick {
  const highest = highestRound(reports, from);
  if (highest === noRound) return { kind: 'free', case: 'K1', candidates: [] };
  const voters = votersByValue(reports, highest);
  const values = [...voters.keys()];
  const [only] = values;
  if (values.length === 1 && only !== undefined) return { kind: 'forced', case: 'K2a', value: only };
  const silent = silentNodes(reports, rounds.nodes);
  const possible = values.filter((value) => rounds.isQuorumOf(highest, (voters.get(value) ?? 0) | silent));
  const [first] = possible;
  if (first === undefined) return { kind: 'free', case: 'K2c', candidates: values };
  if (possible.length === 1) return { kind: 'forced', case: 'K2b', value: first };
  return { kind: 'broken', case: 'broken', candidates: possible };
}

/** The highest round from `from` on with a reported vote; `noRound` if there is none. */
export function highestRound(reports: Reports, from: Round = noRound): Round {
  let highest = noRound;
  for (const vote of reports.values()) {
    if (vote !== null && vote.round >= from && vote.round > highest) highest = vote.round;
  }
  return highest;
}

/** The voters of each value in `round`. Values with more voters come first; ties are sorted by value. */
export function votersByValue(reports: Reports, round: Round): Map<Value, NodeSet> {
  const voters = new Map<Value, NodeSet>();
  const counts = new Map<Value, number>();
  for (const [acceptor, vote] of reports) {
    if (vote?.round !== round) continue;
    voters.set(vote.value, (voters.get(vote.value) ?? 0) | (1 << acceptor));
    counts.set(vote.value, (counts.get(vote.value) ?? 0) + 1);
  }
  const order = [...voters].sort(([a], [b]) => (counts.get(b) ?? 0) - (counts.get(a) ?? 0) || (a < b ? -1 : 1));
  return new Map(order);
}

/** The acceptors that have not reported. */
export function silentNodes(reports: Reports, nodes: number): NodeSet {
  let silent: NodeSet = (1 << nodes) - 1;
  for (const acceptor of reports.keys()) silent &= ~(1 << acceptor);
  return silent;
}
