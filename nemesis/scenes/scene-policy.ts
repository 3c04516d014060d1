import type { SceneRequest } from './scene.ts';

/**
 * What goes wrong in a scene besides its held messages. Each scene has one kind, because one trouble often hides another.
 *
 * - `late-messages`: requests and answers of earlier waves arrive during later ones.
 * - `repeats`: datagrams arrive twice, and a sender is left with too few answers until it asks again.
 * - `witnesses-restart`: the nodes that two turns have in common restart between them.
 * - `proposer-restarts`: a node restarts before it proposes.
 * - `power-at-answer`: a node loses its power just after it has answered.
 */
export type Trouble =
  | 'none'
  | 'late-messages'
  | 'repeats'
  | 'witnesses-restart'
  | 'proposer-restarts'
  | 'power-at-answer';

/** A number is a probability. From a list, one entry is drawn. */
type ScenePolicy = Readonly<{
  /** How many of each round of scenes have this trouble. A restart costs as much as several scenes. */
  troubles: Readonly<Record<Trouble, number>>;
  /** A restart is a power failure, which loses all that a kill does. */
  power: number;
  /** A scene aims at fast rounds, if there are any, and each of its turns does. */
  fast: number;
  staysFast: number;
  /** The key has a value at the beginning. Some stores have a fast round only for the first write. */
  firstWrite: number;
  /** The write begins before its rival. It then goes on so many times. Otherwise so many rivals come before it. */
  overtakenWrite: number;
  overtakenResumes: readonly number[];
  rivals: readonly number[];
  rivalRequests: readonly SceneRequest[];
  rivalStops: number;
  /** How many earlier requests go on after the write, and how many reads follow. */
  resumes: readonly number[];
  reads: readonly number[];
  /** Without a leader, one more read comes after all held messages. */
  lastRead: number;
  leastOverlap: number;
  /** The proposer is the node that knows least, and such nodes answer first. */
  unawareProposer: number;
  unawareFirst: number;
  /** The votes come from nodes that have not promised, as far as possible. */
  otherVoters: number;
  /** The number of round trips before the votes is not one that was seen. */
  otherTrips: number;
  fewVotes: readonly ('one short' | 'fewer' | 'unheard')[];
  sameProposer: Readonly<Partial<Record<Trouble, number>>>;
  /** With their troubles: a turn follows a restart, a wave has late messages, and a wave reaches one node too few. */
  restarts: number;
  lateWave: number;
  shortWave: number;
  /** A request in a fast round goes through the leader, before and after one has finished. Otherwise its node is elected. */
  keepsLeader: Readonly<{ atFirst: number; later: number }>;
  /** An old leader gets a request before it knows of the new one. */
  deposedLeaderActs: number;
}>;

export const scenePolicy: ScenePolicy = {
  troubles: {
    none: 8,
    'late-messages': 3,
    repeats: 2,
    'witnesses-restart': 4,
    'proposer-restarts': 2,
    'power-at-answer': 1,
  },
  power: 7 / 8,
  fast: 1 / 2,
  staysFast: 4 / 5,
  firstWrite: 1 / 2,
  overtakenWrite: 1 / 3,
  overtakenResumes: [0, 1, 1],
  rivals: [0, 1, 1, 1, 1, 1, 2],
  rivalRequests: ['read', 'read', 'cas', 'write'],
  rivalStops: 2 / 3,
  resumes: [0, 0, 1],
  reads: [1, 1, 2],
  lastRead: 1 / 3,
  leastOverlap: 9 / 10,
  unawareProposer: 2 / 3,
  unawareFirst: 3 / 4,
  otherVoters: 1 / 4,
  otherTrips: 1 / 8,
  fewVotes: ['one short', 'one short', 'one short', 'fewer', 'fewer', 'unheard'],
  sameProposer: { 'late-messages': 1 / 2, 'proposer-restarts': 2 / 3 },
  restarts: 2 / 3,
  lateWave: 2 / 3,
  shortWave: 1 / 6,
  keepsLeader: { atFirst: 3 / 4, later: 1 / 4 },
  deposedLeaderActs: 1 / 2,
};
