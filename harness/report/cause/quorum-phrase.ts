import { isQuorumVariant, type QuorumVariant } from '#nemesis';

const phrases: Readonly<Record<Exclude<QuorumVariant, 'old-data'>, string>> = {
  crash: 'as many crashes as a quorum survives, or one more',
  'lose-phase1': 'a partition that leaves the leader a fast quorum, but none for an election',
  'lose-fast': 'a partition that leaves the leader without a fast quorum',
  'keep-classic': 'a partition that leaves the leader exactly one quorum',
  collide: 'partitions in which two proposals reach different fast quorums',
  bridge: 'a partition into two quorums that share as few nodes as possible',
  'tight-classic': 'partitions that let a bare quorum take a write, and another elect the next leader',
  'tight-fast': 'partitions that let a bare fast quorum take a write, and another elect the next leader',
  'contested-classic': 'partitions after which a new leader has to choose between votes of different rounds',
  'contested-fast': 'partitions after which a new leader has to choose between votes of one fast round',
  'restart-promised': 'restarts of nodes between their promise and their first vote',
  'one-short': 'lost messages that leave a proposer one response short of a quorum',
  duel: 'delays with which two proposers overtake each other',
  rivals: 'a partition into two quorums that each elect a leader',
  scenes: 'message schedules',
  'long-outage': 'a long partition that leaves no node a quorum',
};

/** A fault along the quorums in words, with its name for `--nemesis`. */
export function quorumPhrase(variant: string): string {
  const words = isQuorumVariant(variant) || variant === 'long-outage' ? phrases[variant] : 'a fault along the quorums';
  return `${words} (quorum:${variant})`;
}
