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
export type Plot = 'contested' | 'successive' | 'overtaken' | 'unfinished' | 'revived' | 'any';

/** The plots for nodes with a leader and a log. log-plots.ts describes them. */
export type LogPlot =
  | 'fast'
  | 'collision'
  | 'silent-voters'
  | 'late-votes'
  | 'hole'
  | 'classic'
  | 'old-votes'
  | 'restarted-leader'
  | 'old-promises'
  | 'adoption'
  | 'recovery'
  | 'read-behind-hole'
  | 'read-into-hole'
  | 'opening'
  | 'reopening'
  | 'deposed'
  | 'two-candidates'
  | 'retry';

/** A `cas` expects the last value that a client has seen. If the store has no cas, it is a read. */
export type SceneRequest = 'read' | 'write' | 'cas';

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
  /** One of so many scenes without a trouble is played once more, with a restart between any two steps. */
  anywhereEvery: number;
  /** A restart between any two steps hits the nodes that the next turn asks. Otherwise it hits any one that had a part. */
  restartsAsked: number;
  /** A run spends scenes on a rule until so many have tested it. One that was spent on it in vain counts as this much. */
  scenesForRule: number;
  sceneInVain: number;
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
  anywhereEvery: 4,
  restartsAsked: 2 / 3,
  scenesForRule: 7,
  sceneInVain: 1 / 6,
};

/** The same for the plots of nodes with a leader and a log. */
type LogPolicy = Readonly<{
  /** In each round of scenes, a plot is played once with each of its `troubles`. `isFast`: it needs fast rounds. */
  plots: Readonly<Record<LogPlot, Readonly<{ troubles: readonly Trouble[]; isFast?: boolean }>>>;
  /** One of so many freely drawn scenes of a round is played beside them, for the mistakes that nobody has thought of. */
  freeEvery: number;
  firstWrite: number;
  /** A scene whose witnesses restart begins with a power failure of all followers, which may tear their last records. */
  tornFirst: number;
  /** The requests of a rival before the write, and after it. Only a read shows a node that answers from its old state. */
  rivalRequests: readonly SceneRequest[];
  lateRequests: readonly SceneRequest[];
  /** In a fast round: the leader gets no proposal of the write, or it counts the votes for a follower. */
  leaderMisses: number;
  throughLeader: number;
  /** The rival proposes before the write, and the writer then hears the votes for it. A restart may lose such an early proposal. */
  rivalFirst: Readonly<{ calm: number; withRestart: number }>;
  hearsDissent: number;
  /** In a collision, all nodes but a classic quorum vote for the rival. Otherwise just enough do to stop a fast quorum. */
  mostLosers: number;
  /** The write behind a hole is the leader's. In some stores no other node would learn that it is chosen. */
  leaderBehindHole: number;
  /** Where every phase-1 quorum would find the request of another node, the proposer leaves the hole itself, by a restart. */
  holeByRestart: number;
  /** The old votes are of a classic round, which costs a further election if there are fast ones. They come before the new leader. */
  classicLoser: number;
  oldLeaderFirst: number;
  /** A node with such a vote then votes for the write. The nodes that keep theirs restart too, and so miss the result. */
  loserVotesAgain: number;
  losersRestart: number;
  /** A request that is sent again arrives only after so many timeouts of a candidate. */
  longDelay: number;
  delayTimeouts: number;
  /** The witnesses are told the result, include its learner, may be elected themselves, and answer last. */
  witnessesLearn: number;
  learnerIsWitness: number;
  witnessLeads: number;
  witnessLast: number;
}>;

const anyTrouble = ['none', 'witnesses-restart', 'power-at-answer'] as const;

export const logPolicy: LogPolicy = {
  plots: {
    fast: {
      troubles: [
        ...anyTrouble,
        'none',
        'none',
        'witnesses-restart',
        'witnesses-restart',
        'repeats',
        'repeats',
        'repeats',
      ],
      isFast: true,
    },
    collision: { troubles: ['none', 'none', 'witnesses-restart', 'witnesses-restart'], isFast: true },
    'silent-voters': { troubles: ['none'], isFast: true },
    'read-into-hole': { troubles: ['proposer-restarts'], isFast: true },
    'late-votes': { troubles: ['proposer-restarts', 'proposer-restarts'], isFast: true },
    reopening: { troubles: ['proposer-restarts'], isFast: true },
    opening: { troubles: ['none'], isFast: true },
    recovery: { troubles: ['none', 'none', 'none', 'witnesses-restart'], isFast: true },
    'read-behind-hole': { troubles: ['none', 'none'], isFast: true },
    hole: { troubles: ['none', 'none', 'none', 'none'] },
    classic: { troubles: [...anyTrouble, 'repeats'] },
    'old-votes': { troubles: ['none', 'none', 'witnesses-restart', 'witnesses-restart'] },
    'restarted-leader': { troubles: ['proposer-restarts'] },
    'old-promises': { troubles: ['late-messages', 'late-messages'] },
    adoption: { troubles: ['none'] },
    deposed: { troubles: [...anyTrouble, 'witnesses-restart'] },
    'two-candidates': { troubles: ['none', 'none', 'witnesses-restart'] },
    retry: { troubles: ['late-messages', 'late-messages'] },
  },
  freeEvery: 3,
  firstWrite: 1 / 4,
  tornFirst: 1 / 6,
  rivalRequests: ['read', 'cas', 'cas', 'write'],
  lateRequests: ['read', 'read', 'cas'],
  leaderMisses: 1 / 3,
  throughLeader: 1 / 2,
  rivalFirst: { calm: 2 / 3, withRestart: 1 / 5 },
  hearsDissent: 1 / 2,
  mostLosers: 1 / 2,
  leaderBehindHole: 1 / 2,
  holeByRestart: 4 / 5,
  classicLoser: 1 / 2,
  oldLeaderFirst: 2 / 3,
  loserVotesAgain: 1 / 3,
  losersRestart: 1 / 4,
  longDelay: 1 / 2,
  delayTimeouts: 4,
  witnessesLearn: 1 / 4,
  learnerIsWitness: 1 / 5,
  witnessLeads: 1 / 3,
  witnessLast: 2 / 3,
};
