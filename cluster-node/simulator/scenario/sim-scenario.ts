import type { ProtocolOptions, ReadMode } from '#cluster-node';
import type { QuorumSystem } from '#quorums';
import { type NetworkTiming } from '../cluster/sim-network.ts';

/**
 * Everything that a simulated run depends on, as plain data: the same scenario gives the same run, event by event.
 * Operations, faults and message rules are listed, so that a failing run can be reduced by removing some. The rest (delays
 * of messages and syncs, losses) is drawn from `seed` independently for each message, so that removing one item does not
 * change the others. All times are milliseconds of virtual time from the start.
 */
export type SimScenario = Readonly<{
  version: 2;
  /** A one-sentence description of the scenario. */
  because: string;
  seed: number;
  system: QuorumSystem;
  reads: ReadMode;
  onBrokenPick: 'stop' | 'choose';
  /** `request`: only faults of kind `begin-round` begin rounds, and nodes do not resend messages. */
  roundsBy: 'timeouts' | 'request';
  /** The number of votes in one part of a phase-1 report; absent: as in real nodes. */
  votesPerPart?: number;
  /** The number of instances below the durable watermark that nodes keep in memory; absent: as in real nodes. */
  keptInstances?: number;
  /** The least growth of a journal between two snapshots, in bytes; absent: nodes take no snapshots. */
  snapshotBytes?: number;
  /** The initial reading of the nodes' monotonic clocks, in milliseconds; absent: 0. */
  uptimeMs?: number;
  /** Variants of the protocol; absent: the default of each. */
  protocol?: Partial<ProtocolOptions>;
  /** `clients`: oracles report nothing, and the run continues until clients see an anomaly. Absent: all checks apply. */
  judgedBy?: 'clients';
  /** The name of a broken protocol; null: the correct one. */
  mutant: string | null;
  network: SimNetworkSetting;
  disk: SimDiskSetting;
  /** The rate of each node's clock; absent: 1. */
  clockRates: Readonly<Record<string, number>>;
  operations: readonly SimOperation[];
  faults: readonly SimFault[];
  /** The first matching rule decides the fate of a message; without a match the network does. */
  messages: readonly MessageRule[];
  /** The time at which all faults are healed. */
  healAtMs: number;
  /** The time after healing in which the cluster has to answer everything and agree. A cluster that needs longer has stalled. */
  settleMs: number;
  /** Nodes that stay down after healing. The others must make progress if they are enough. */
  lostForGood: readonly string[];
}>;

/** Fractions from 0 to 1, delays in milliseconds. */
export type SimNetworkSetting = Omit<NetworkTiming, 'linkDelayMs' | 'linkDelaysMs'>;

/**
 * The duration of a sync, drawn uniformly from the range. `garbled`: the fraction of appends interrupted by a crash that end up
 * with full length and a wrong byte, instead of truncated; absent: 0.
 */
export type SimDiskSetting = Readonly<{ syncMinMs: number; syncMaxMs: number; garbled?: number }>;

/**
 * One operation of a client. A client that still waits for an answer, or got none, continues as another process of the
 * history, but keeps its client identity in commands.
 */
export type SimOperation = Readonly<{
  atMs: number;
  client: number;
  node: string;
  f: 'read' | 'write' | 'cas' | 'txn';
  key: string;
  /** The value to write; `[from, to]` for a cas; the micro-operations for a txn; null for a read. */
  value: unknown;
  /** Sends the same command to this node when there is no answer after this time. */
  retry?: Readonly<{ afterMs: number; node: string }>;
}>;

/**
 * A fault may name `@leader` instead of a node: the leader with the highest round at that moment or, if there is none, a node that depends
 * on the index of the fault. Where a fault takes several nodes, `@others` names all but the leader. `SimOutcome.leaders` has their names.
 */
export const leaderTarget = '@leader';
export const othersTarget = '@others';

/** The upper limit of all times and durations in a scenario: eleven days of virtual time. */
export const longestMs = 1e9;

export type SimFault = Readonly<{ atMs: number }> &
  /**
   * `during`: crash in the middle of the next journal append or snapshot instead of immediately. `keeps`: the fraction of the current
   * append that is left on the disk, or 1 if the snapshot has replaced the journal; absent: drawn from the seed.
   */
  (
    | Readonly<{
        kind: 'crash';
        nodes: readonly string[];
        forMs: number;
        keeps?: number;
        during?: 'append' | 'snapshot';
      }>
    | Readonly<{ kind: 'pause'; node: string; forMs: number }>
    /** Cuts directed links. */
    | Readonly<{ kind: 'cut'; links: readonly Readonly<{ from: string; to: string }>[]; forMs: number }>
    /** Cuts all links to the node, from it, or both. */
    | Readonly<{ kind: 'isolate'; node: string; direction: 'both' | 'in' | 'out'; forMs: number }>
    /** Adds `extraMs` to the delay of every message from this node. */
    | Readonly<{ kind: 'slow-links'; node: string; extraMs: number; forMs: number }>
    /** The end of the fault, or healing, corrects the clock. */
    | Readonly<{ kind: 'clock'; nodes: readonly string[]; rate?: number; wallOffsetMs?: number; forMs: number }>
    | Readonly<{ kind: 'slow-disk'; node: string; factor: number; forMs: number }>
    /** The next sync fails: the node has to stop. It is started again after `forMs`. */
    | Readonly<{ kind: 'failed-sync'; node: string; forMs: number }>
    /** The node crashes, and a byte of a durable record is changed while it is down: it must notice, and stay down. */
    | Readonly<{ kind: 'corrupt'; node: string; during?: 'snapshot' }>
    /** The node is asked to change the quorums of the running cluster to those of a quorum file. */
    | Readonly<{ kind: 'quorums'; node: string; quorums: Readonly<Record<string, unknown>> }>
    /** The node begins a round. */
    | Readonly<{ kind: 'begin-round'; node: string; roundKind: 'classic' | 'fast' }>
    /** The node recovers this instance of its fast round, as after a timeout. */
    | Readonly<{ kind: 'recover'; node: string; instance: number }>
    /** Only with rounds by request: from now on this node begins rounds by timeouts. */
    | Readonly<{ kind: 'let-go'; node: string }>
  );

/** The messages that a rule applies to. An absent field matches everything. */
export type MessagePattern = Readonly<{
  from?: string;
  to?: string;
  /** The kind of message, such as `phase1a`, `phase2b` or `propose`. */
  kind?: string;
  /** The number, the owner and the step of the round; each may be absent. */
  round?: Readonly<{ number?: number; owner?: string; step?: 0 | 1 | 2 | 3 }>;
  instance?: number;
  /** The value that a command in the message writes. */
  writes?: unknown;
  /** The range of send times. */
  fromMs?: number;
  untilMs?: number;
  /** Matches only the n-th message (from 1) that matches all other fields. Messages handled by earlier rules count too. */
  nth?: number;
}>;

export type MessageRule = Readonly<{
  match: MessagePattern;
  action:
    | Readonly<{ kind: 'pass' }>
    | Readonly<{ kind: 'drop' }>
    /** Arrives at `untilMs`, or as usual if that time has passed. */
    | Readonly<{ kind: 'hold'; untilMs: number }>
    | Readonly<{ kind: 'delay'; byMs: number }>
    /** Arrives as usual, and once more after this time. */
    | Readonly<{ kind: 'repeat'; afterMs: number }>
    /** Arrives `afterMs` after `until` has happened at its receiver, or after healing. `copy`: it also arrives as usual. */
    | Readonly<{ kind: 'hold-back'; until: ReceiverEvent; afterMs: number; copy: boolean }>;
}>;

/**
 * `later-round`: the receiver takes part in a higher round or step than that of the message, for all instances or for that of the
 * message. `same-instance`: it votes, or asks for a vote or a report, in that instance and in a round of a later phase 1; or it
 * uses the number of the read or confirmation again. `restart`: it has restarted.
 */
export const receiverEvents = ['later-round', 'same-instance', 'restart'] as const;
export type ReceiverEvent = (typeof receiverEvents)[number];
