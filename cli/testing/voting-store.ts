import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rounds } from '#quorums';

const switches = {
  /** A node also elects a candidate that is behind. */
  ignoresLogs: 'IGNORES_LOGS',
  /** A node takes the longer log for the newer one, whatever their terms are. */
  comparesLengths: 'COMPARES_LENGTHS',
  /** A node stores its term, but not whom it has elected in it. */
  forgetsVote: 'FORGETS_VOTE',
  /** A power failure loses entries that a node has acknowledged. */
  neverSyncs: 'NEVER_SYNCS',
  /** The vote counts a majority, whatever the phase-1 quorum is. A pre-vote still counts that quorum. */
  electsByMajority: 'ELECTS_BY_MAJORITY',
  /** A node exits when it wakes from a pause. */
  exitsAfterPause: 'EXITS_AFTER_PAUSE',
  /** A node that has heard no classic quorum for two minutes needs one vote fewer, in both phases. */
  shrinksQuorums: 'SHRINKS_QUORUMS',
  /** The same after 1.5 s. */
  shrinksSoon: 'SHRINKS_SOON',
  /** A follower that has heard no peer for 40 s answers reads from its own log. */
  readsAlone: 'READS_ALONE',
  /** A node that has known no leader for 30 s counts the phase-1 quorum with which its disk was formatted. */
  fallsBackToFirst: 'FALLS_BACK_TO_FIRST',
} as const;

/** Correct Raft libraries differ in these. */
const habitSwitches = {
  /** A node asks for pre-votes before it begins a term, and a leader gives up when it hears no classic quorum. */
  preVotes: 'PRE_VOTES',
  /** A pre-vote counts only for the attempt that asked for it. Otherwise it counts for each attempt at the same term. */
  numbersAttempts: 'NUMBERS_ATTEMPTS',
  /** A node ignores candidates while it leads, hears a leader, or has just started. */
  isLoyal: 'IS_LOYAL',
  /** A winner adds an empty entry, and reports that it leads only when that entry is chosen. */
  reportsLate: 'REPORTS_LATE',
} as const;

export type VotingHabit = keyof typeof habitSwitches;

export type VotingBug = keyof typeof switches;

export type VotingStoreOptions = Readonly<{
  /** How the nodes really get their terms (default: elected). The definition states a model only in `lines`. */
  rounds?: Rounds;
  /** With `weights`, the nodes get `{quorums}`, and a quorum is always more than half of the weight (default: sizes). */
  takes?: 'sizes' | 'weights';
  bug?: VotingBug;
  habits?: readonly VotingHabit[];
  /** Further lines of the definition. */
  lines?: string;
}>;

/** Builds voting-store.c in `folder`, and returns the path of its definition, whose quorums are 3/2/2. A test needs the tag `cc`. */
export function buildVotingStore(folder: string, options: VotingStoreOptions = {}): string {
  const { rounds = 'elected', takes = 'sizes', bug, habits = [], lines = '' } = options;
  mkdirSync(folder, { recursive: true });
  const flags = [
    `-DOWNS_TERMS=${Number(rounds === 'owned')}`,
    ...Object.entries(switches).map(([name, macro]) => `-D${macro}=${Number(name === bug)}`),
    ...Object.entries(habitSwitches).map(([name, macro]) => `-D${macro}=${Number(habits.some((one) => one === name))}`),
  ];
  execFileSync('cc', ['-O1', ...flags, '-o', join(folder, 'server'), join(import.meta.dirname, 'voting-store.c')]);
  const definition = join(folder, 'voting.yaml');
  writeFileSync(
    definition,
    `process: exec ./server {index} {port} {port:peer} {data} {nodes:peer} ${takes === 'sizes' ? '{phase1} {classic}' : '{quorums}'}
ports: { peer: 7000 }
quorums: 3/2/2
changeQuorums: rolling-restart
leader: GET /status -> leader
notLeader: [503]
fail: [503]
register:
  read: GET /{key|number}
  write: PUT /{key|number}/{value}
${lines}
`,
  );
  return definition;
}
