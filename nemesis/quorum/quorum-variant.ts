/** A path of the protocol that stays available while a certain number of nodes are down. */
export type QuorumPath = 'fast' | 'classic' | 'leader-change' | 'collision-recovery';

/** All paths, in the order of protocol.md 3.2. */
export const quorumPaths: readonly QuorumPath[] = ['fast', 'classic', 'leader-change', 'collision-recovery'];

/**
 * Faults along the edges of quorums.
 *
 * - `crash`: as many crashes as a path survives, or one more;
 * - `lose-phase1`: the leader keeps a fast quorum but loses every phase-1 quorum;
 * - `lose-fast`: the leader can lead, change and recover, but has no fast quorum;
 * - `keep-classic`: the leader keeps exactly one classic quorum;
 * - `collide`: the proposals of two home nodes reach two different fast quorums;
 * - `bridge`: two separated groups, a phase-1 and a classic quorum, share as few nodes as possible;
 * - `tight-classic`, `tight-fast`: exactly one classic (fast) quorum decides, and no other node learns the decision.
 *   The next leader has to find it with exactly one phase-1 quorum, which shares as few nodes with the first as possible;
 * - `contested-classic`, `contested-fast`: a new leader has to choose between different votes, of different rounds or of one fast round;
 * - `restart-promised`: nodes restart between a promise and their first vote, and then meet the old leader;
 * - `one-short`: without a leader, a proposer gets one vote or one promise too few;
 * - `duel`: without a leader, two proposers overtake each other between their phases;
 * - `rivals`: with a leader, two phase-1 quorums without a common node each elect one;
 * - `scenes`: drawn scenes of all kinds;
 * - `long-outage`: no node has a quorum for minutes, and each gets all kinds of requests;
 * - `old-data`: the nodes that two quorums share get old data, so even a correct system loses a write.
 *
 * Without a leader, the variants from `tight-classic` to `duel` are drawn scenes too: see variant-scenes.ts.
 */
export type QuorumVariant =
  | 'crash'
  | 'lose-phase1'
  | 'lose-fast'
  | 'keep-classic'
  | 'collide'
  | 'bridge'
  | 'tight-classic'
  | 'tight-fast'
  | 'contested-classic'
  | 'contested-fast'
  | 'restart-promised'
  | 'one-short'
  | 'duel'
  | 'rivals'
  | 'scenes'
  | NamedVariant;

/** The variants that come only if an entry names them. */
export const namedQuorumVariants = ['long-outage', 'old-data'] as const;

type NamedVariant = (typeof namedQuorumVariants)[number];

type DrawnVariant = Exclude<QuorumVariant, NamedVariant>;

/** Whether `quorum` without a variant includes it. The others hold the clients back for seconds. */
const variants: Readonly<Record<DrawnVariant, boolean>> = {
  crash: true,
  'lose-phase1': true,
  'lose-fast': true,
  'keep-classic': true,
  collide: true,
  bridge: true,
  'tight-classic': true,
  'tight-fast': true,
  'contested-classic': false,
  'contested-fast': false,
  'restart-promised': false,
  'one-short': false,
  duel: false,
  rivals: false,
  scenes: false,
};

/** The variants that a hunt may draw, in the order of the table. */
export const quorumVariants: readonly DrawnVariant[] = Object.keys(variants).filter(isQuorumVariant);

/** The variants of `quorum` if none is named. */
export const usualQuorumVariants: readonly QuorumVariant[] = quorumVariants.filter((variant) => variants[variant]);

export function isQuorumVariant(word: string): word is DrawnVariant {
  return Object.hasOwn(variants, word);
}

/** The vote of the node that is meant to make a contested pick: one that has lost (`older`), or the chosen one. Most leaders count it first. */
export type Picker = 'older' | 'newer';

type Contested = 'contested-classic' | 'contested-fast';

/** The variants that only nodes without a leader have. */
export const leaderlessVariants: readonly QuorumVariant[] = ['one-short', 'duel'];

/** One card of the deck. For crashes: the path under test, and whether the leader crashes. */
export type QuorumChoice =
  | Readonly<{ variant: Exclude<QuorumVariant, 'crash' | Contested> }>
  | Readonly<{ variant: Contested; picker: Picker }>
  | CrashChoice;

type CrashChoice = Readonly<{ variant: 'crash'; path: QuorumPath; excess: 0 | 1; withLeader: boolean }>;

/** All cards of `crash`. */
export const crashChoices: readonly CrashChoice[] = quorumPaths.flatMap((path) =>
  ([0, 1] as const).flatMap((excess) =>
    [false, true].map((withLeader): CrashChoice => ({ variant: 'crash', path, excess, withLeader })),
  ),
);

/** Text for users, for example `crash classic+1`. */
export function quorumChoiceText(choice: QuorumChoice): string {
  if (choice.variant !== 'crash') return choice.variant;
  return `crash ${choice.path}${choice.excess === 0 ? '' : '+1'}${choice.withLeader ? ' with the leader' : ''}`;
}
