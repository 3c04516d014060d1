import type { NodeSet, QuorumFamily } from '#quorums';
import { type DataRules, dataRules } from '../state-machine/data-rules.ts';
import { type AcceptorRules, acceptorRules } from './acceptor-rules.ts';
import { type CoordinatorRules, coordinatorRules } from './coordinator-rules.ts';
import { type LearnerRules, learnerRules } from './learner-rules.ts';
import { type ReadRules, readRules } from './read-rules.ts';
import type { JournalRecord } from './records.ts';
import { type RoundRules, roundRules } from './rounds.ts';

/**
 * All decisions that safety depends on. A mutant replaces a few of these rules and leaves all other code unchanged. The correct
 * rules are `paxosRules`.
 */
export type Rules = RoundRules & AcceptorRules & CoordinatorRules & LearnerRules & ReadRules & NodeRules & DataRules;

/** Rules that concern the whole node. */
export type NodeRules = Readonly<{
  /**
   * The quorums that coordinators and learners use. `reachable` returns this node and the nodes that sent a message recently.
   */
  quorums(configured: QuorumFamily, reachable: () => NodeSet): QuorumFamily;
  /** The records from which a restarted node restores its state, given its journal. */
  remembered(records: readonly JournalRecord[]): readonly JournalRecord[];
  /** Divides the records of one sync into frames. A crash leaves each frame whole or not at all. protocol.md 2.2. */
  journalFrames(records: readonly JournalRecord[]): readonly (readonly JournalRecord[])[];
  /** Does a node treat the last frame of its journal as written? `isIntact`: its checksum is correct. protocol.md 2.2. */
  keepsLastFrame(isIntact: boolean): boolean;
  /** Does a node sync its journal before it treats anything as written? */
  syncs(): boolean;
  /** The clock by which a node measures all durations, in milliseconds. */
  clockMs(monotonicMs: number, wallMs: number): number;
  /** The number of instances below the durable watermark that are kept in memory. protocol.md 4.8. */
  keptInstances: number;
  /**
   * The last instance that a node reports as being on disk, with all before it. `onDisk`: the last such instance that really is;
   * `known`: the instance up to which it knows all chosen values.
   */
  reportsRecorded(onDisk: number, known: number): number;
  /** Which of the latest `samples` syncs determines the timeouts, as a rank; 1: the slowest. */
  timeoutSync(samples: number): number;
  /** The election timeout, as a fraction of the base time of all timeouts. See `paceOf`. */
  electionShare: number;
}>;

/** The maximum number of recent syncs that are ignored as outliers, because the node was paused or its machine was busy. */
const stallsMax = 3;

const nodeRules: NodeRules = {
  quorums: (configured) => configured,
  remembered: (records) => records,
  journalFrames: (records) => [records],
  keepsLastFrame: (isIntact) => isIntact,
  syncs: () => true,
  clockMs: (monotonicMs) => monotonicMs,
  keptInstances: 256,
  reportsRecorded: (onDisk) => onDisk,
  electionShare: 0.4,
  timeoutSync: (samples) => Math.max(stallsMax + 1, samples - Math.floor(samples * 0.99)),
};

export const paxosRules: Rules = {
  ...roundRules,
  ...acceptorRules,
  ...coordinatorRules,
  ...learnerRules,
  ...readRules,
  ...nodeRules,
  ...dataRules,
};
