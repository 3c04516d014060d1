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

/**
 * What the requests of a scene do before its last reads.
 *
 * - `contested`: a rival stops halfway, and then a write finishes.
 * - `successive`: a rival finishes, and then a write does.
 * - `overtaken`: a write stops halfway, then a rival does, and the write goes on.
 * - `unfinished`: a write stops halfway, and a read finds it.
 * - `revived`: a write stops halfway, and so does a rival that has missed it. A read finds only the write, and the next one finds both.
 * - `any`: up to five requests in any order, for the mistakes that nobody has thought of.
 */
type Plot = 'contested' | 'successive' | 'overtaken' | 'unfinished' | 'revived' | 'any';

type ByPath<Value> = Readonly<Record<'classic' | 'fast', Value>>;

/** A number is a probability. From a list, one entry is drawn. */
type ScenePolicy = Readonly<{
  /** How many of each round of scenes have this trouble. A restart costs as much as several scenes. */
  troubles: Readonly<Record<Trouble, number>>;
  /** A restart is a power failure, which loses all that a kill does. */
  power: number;
  /** A scene aims at fast rounds, if there are any, and each of its turns does. */
  fast: number;
  staysFast: number;
  /** Such a scene has two values that collide, whatever `plots` says. */
  collision: number;
  /** The key has a value at the beginning. Some stores have a fast round only for the first write. */
  firstWrite: number;
  plots: Readonly<Record<Trouble, readonly Plot[]>>;
  /** A write without an answer may take effect at any time. So a client more often notices a read or a cas that wins too late. */
  rivalRequests: readonly SceneRequest[];
  /** The rival goes on after the write, and its messages then go to the voters of the write first. */
  resumes: Readonly<{ usual: number; late: number }>;
  resumesAtVoters: number;
  /** It goes on for only one wave. */
  briefResume: number;
  secondRead: number;
  /** Without a leader, one more read comes after all held messages. */
  lastRead: number;
  leastOverlap: number;
  /** The proposer is the node that knows least, and such nodes answer first. */
  unawareProposer: number;
  unawareFirst: number;
  /** The votes come from nodes that have not promised, as far as possible. It is then the voters that know least. */
  otherVoters: number;
  unawareVoters: number;
  /** The number of round trips before the votes is not one that was seen. */
  otherTrips: number;
  /** The votes of a request that stops. Only few fast votes leave room for another fast quorum. */
  fewVotes: ByPath<readonly ('one short' | 'fewer' | 'unheard')[]>;
  /** A node proposes again, in the scenes in which it can then get late answers or use a round twice. */
  sameProposer: number;
  /** With their troubles: the restart follows promises and not votes, a wave has late messages, and a wave reaches one node too few. */
  restartAfterPromises: ByPath<number>;
  lateWave: number;
  shortWave: number;
  /** The voter that restarts before a read is the proposer, which often stores its own vote with other code. */
  proposerIsWitness: number;
  /** A request in a fast round goes through the leader, before and after one has finished. Otherwise its node is elected. */
  keepsLeader: Readonly<{ atFirst: number; later: number }>;
  /** The first request goes to the leader. */
  leaderBegins: number;
  /** An old leader gets a request before it knows of the new one. */
  deposedLeaderActs: number;
}>;

export const scenePolicy: ScenePolicy = {
  troubles: {
    none: 8,
    'late-messages': 4,
    repeats: 1,
    'witnesses-restart': 4,
    'proposer-restarts': 2,
    'power-at-answer': 1,
  },
  power: 7 / 8,
  fast: 1 / 2,
  staysFast: 4 / 5,
  collision: 1 / 3,
  firstWrite: 1 / 2,
  plots: {
    none: [
      'contested',
      'contested',
      'contested',
      'successive',
      'overtaken',
      'unfinished',
      'unfinished',
      'revived',
      'any',
      'any',
    ],
    'late-messages': ['contested', 'contested', 'successive', 'successive', 'overtaken', 'any'],
    repeats: ['contested', 'successive', 'any'],
    'witnesses-restart': ['contested', 'contested', 'contested', 'overtaken', 'overtaken', 'any'],
    'proposer-restarts': ['contested', 'contested', 'successive', 'successive', 'any'],
    'power-at-answer': ['contested', 'successive', 'overtaken'],
  },
  rivalRequests: ['read', 'read', 'read', 'read', 'cas', 'write'],
  resumes: { usual: 2 / 5, late: 1 / 2 },
  resumesAtVoters: 1 / 2,
  briefResume: 1 / 2,
  secondRead: 1 / 5,
  lastRead: 1 / 3,
  leastOverlap: 9 / 10,
  unawareProposer: 2 / 3,
  unawareFirst: 3 / 4,
  otherVoters: 2 / 5,
  unawareVoters: 3 / 4,
  otherTrips: 1 / 8,
  fewVotes: {
    classic: ['one short', 'one short', 'one short', 'fewer', 'fewer', 'unheard'],
    fast: ['one short', 'fewer', 'fewer', 'fewer', 'fewer', 'unheard'],
  },
  sameProposer: 4 / 5,
  restartAfterPromises: { classic: 4 / 5, fast: 1 / 3 },
  lateWave: 2 / 3,
  shortWave: 1 / 6,
  proposerIsWitness: 1 / 3,
  keepsLeader: { atFirst: 3 / 4, later: 1 / 4 },
  leaderBegins: 3 / 4,
  deposedLeaderActs: 1 / 4,
};
