import type { Fault } from '#nemesis';
import type { Procedure, QuorumSystem } from '#quorums';
import type { Place } from './place.ts';

/** It follows from the list of faults, so that a new kind needs no edit here. */
export type { Fault };

/** For each receiving node, the senders whose messages are dropped: node ids, or `clients` for all clients. */
export type Grudge = Readonly<Record<string, readonly string[]>>;

/**
 * The kind of clock faults that a node can have, fixed at its start. `wall`: the wall clock jumps, and the monotonic clock is
 * correct; `rate`: both clocks run too fast or too slow, and never go back. Only the nodes of a definition can have `both`.
 */
export type ClockMode = 'wall' | 'rate' | 'both';

/**
 * A clock fault of one node. `jump`: the wall clock is `offsetMs` ahead; `strobe`: it changes between two offsets every
 * `everyMs`; `rate`: both clocks advance by `rate` seconds in each second.
 */
export type ClockSkew =
  | Readonly<{ kind: 'jump'; offsetMs: number }>
  | Readonly<{ kind: 'strobe'; offsetsMs: readonly [number, number]; everyMs: number }>
  | Readonly<{
      kind: 'rate';
      rate: number /** How far the wall clock may get from the true time (default: any distance). */;
      wallMaxMs?: number;
    }>;

/** How wrong the clocks of a system may be. The true time counts as one of the clocks. Absent: the system states no limit. */
export type ClockBounds = Readonly<{
  /** The greatest difference between two wall clocks, in whole milliseconds. */
  skewMs?: number;
  /** How much faster one clock may run than another, as a fraction: 0.01 is 1%. */
  drift?: number;
}>;

/** The effect of a bad link on its messages. Fractions from 0 to 1; absent: 0. */
export type LinkTrouble = Readonly<{
  /** Extra delay of each message. A random delay of up to `jitterMs` is added to it. */
  delayMs?: number;
  jitterMs?: number;
  lost?: number;
  repeated?: number;
  /** The fraction of messages that arrive after ones that were sent later. */
  reordered?: number;
  bytesPerSecond?: number;
  /** The link alternates between dropping everything and working, for this long each. */
  flapMs?: number;
}>;

/** A fault that every environment can inject into the nodes of every system. */
export type BasicFault =
  | Readonly<{ kind: 'partition'; variant: string; grudge: Grudge }>
  | Readonly<{ kind: 'kill'; nodes: readonly string[] }>
  | Readonly<{ kind: 'pause'; nodes: readonly string[] }>;

/**
 * Switches the running cluster to other quorums, and back to those of the run when the fault is healed. `text`: the new
 * quorums as readable text. `during`: a short fault at the start of each change; null: none.
 */
export type QuorumsFault = Readonly<{
  kind: 'quorums';
  text: string;
  from: QuorumSystem;
  to: QuorumSystem;
  during: BasicFault | null;
  /** Whether the nodes get the quorums by a rolling restart; `during` then happens when it is half done (default: false). */
  isRolling?: boolean;
  /** Whether any node coordinates, so that a rolling restart cuts off one of them in place of the leader (default: false). */
  isLeaderless?: boolean;
  /** Present: the restarts follow each other without any other fault, and so cause as few elections as possible. */
  variant?: 'calm';
  /** Absent: the change has no steps of its own: the nodes make it themselves, or each restarts once. */
  procedure?: ChangeProcedure;
  /** The one node that restarts with the quorums, and all nodes of these. Absent: the whole cluster changes. */
  only?: Readonly<{ node: string; members: readonly string[] }>;
  /** Present: the nemesis makes the change in these steps, and measures each. No injector gets such a fault. */
  way?: ChangeWay;
  /** Whether it is one of those steps. Once it is made, nothing is left to heal (default: false). */
  isOneWay?: boolean;
}>;

/** One setting of a change, and the nodes that run with it. */
export type ChangeStation = Readonly<{ quorums: QuorumSystem; nodes: readonly string[] }>;

/** `stations` begins with the first setting. `rewritesKeys`: each step ends by writing every key again. `log`: the nodes make the steps themselves. */
export type ChangeWay = Readonly<{
  stations: readonly ChangeStation[];
  method: 'log' | 'rolling-restart' | 'members' | Procedure;
  hasLeader: boolean;
  rewritesKeys: boolean;
}>;

/** How the nodes of a definition get other quorums. `nodes`: all that run afterwards. */
export type ChangeProcedure = Readonly<{
  nodes: readonly string[];
  /** All that run before it (default: those with which the run begins). */
  before?: readonly string[];
  /** The node that the cluster is asked to add or remove. Absent like `stated`: the change is a rolling restart. */
  member?: string;
  /** The procedure that the definition states, and the nodes that join or leave in it. */
  stated?: Readonly<{ name: Procedure; moved: readonly string[] }>;
}>;

/** Faults that are in force at the same time. */
export type FaultStage = Readonly<{
  /** A description, for example `an exact classic quorum`. */
  name: string;
  faults: readonly Fault[];
  /** Duration of the stage; null: it lasts until everything is healed. */
  forMs: number | null;
  /** The stage ends earlier when a leader's round is of this kind. */
  untilRound?: 'classic' | 'fast';
  /** The stage ends earlier when one of these nodes leads. Healing waits for that too, up to a time limit. */
  untilLedBy?: readonly string[];
  /** Each client of these nodes issues one operation at once, and all others wait. Absent: the clients work as usual. */
  clientsAt?: readonly string[];
  /** How long to wait for nodes that wake or restart for this stage. They may need a later stage to become ready. Absent: until they are. */
  readyWithinMs?: number;
}>;

/** Faults at the limits of quorums: stages that follow each other without a heal between them. A window of scenes has none. */
export type QuorumFault = Readonly<{ kind: 'quorum'; variant: string; stages: readonly FaultStage[] }>;

/** Faults that overlap: they begin one after the other, and end one after the other. */
export type OverlapFault = Readonly<{ kind: 'overlap'; faults: readonly Fault[] }>;

/** The fault of one window of a schedule, or its stages of faults. */
export type WindowFault = Fault | QuorumFault | OverlapFault;

export type FaultKind = WindowFault['kind'];

/**
 * How far the fault has moved the clocks of a node ahead of the controller's clocks; negative: behind. `leaseReads`: reads
 * that the node has served by lease since its start; null: its system does not count them.
 */
export type ClockObservation = Readonly<{
  node: string;
  wallMs: number;
  monotonicMs: number;
  /** The speed of its clocks. Absent: it was not measured. */
  rate?: number;
  leaseReads: number | null;
}>;

/**
 * The result of a probe, which observes the cluster instead of trusting a command's success. `effective`: the whole fault is in
 * force; `healed`: no part of it is. A fault that is partly in force is neither.
 */
export type ProbeResult = Readonly<{
  effective: boolean;
  healed: boolean;
  evidence: string;
  /** The fault is in place, but has met nothing so far: no traffic of the nodes themselves, or no system call (default: false). */
  isIdle?: boolean;
  /** It is not `healed` only because a node that runs again is not ready (default: false). */
  isUnready?: boolean;
  /** For clock faults: one observation for each node that answered. */
  clocks?: readonly ClockObservation[];
  /** For a fault at a place that has struck: the node, and the exact place. */
  struck?: string;
  place?: Place;
}>;

/** A fault in force. A second heal does nothing. */
export interface ActiveFault {
  readonly fault: Fault;
  /** Observes whether the fault is in force. Has its own deadline, and does not throw when the fault is not in force. */
  probe(signal: AbortSignal): Promise<ProbeResult>;
  /** The damage to data that healing has repaired, for example `the flipped bit in byte 7 of wal on n1` (default: none). */
  repairs?(): readonly string[];
  /** Resolves when the fault has nothing left to do, as an action that has succeeded. Absent: it lasts until the heal. */
  untilDone?(): Promise<unknown>;
  /**
   * Only for faults at calls and places. Resolves with the first node that is struck, when it has ended if the fault ends it. Null: the fault
   * was healed first. Never rejects.
   */
  struck?(): Promise<string | null>;
  /** Undoes the fault and waits for the effect: links pass messages, processes run and answer `/health`. */
  heal(signal: AbortSignal): Promise<void>;
}

/** Injects faults into the cluster of an environment. Only `FaultActions` calls it, so that the history has every fault. */
export interface FaultInjector {
  /** `mayOverlap`: its probe and its heal wait for no answer of a node, because other faults may keep the node from giving one. */
  inject(fault: Fault, signal: AbortSignal, how?: Readonly<{ mayOverlap: boolean }>): Promise<ActiveFault>;
  /** Undoes every fault that is in force, including those that `inject` has only begun. A restart that this needs goes through `noted`. */
  healAll(signal: AbortSignal, noted?: NotedFault): Promise<void>;
}

/** Runs `act`, in which a cluster causes and ends this fault by itself, and puts the fault into the record of the run. */
export type NotedFault = (fault: Fault, act: () => Promise<void>) => Promise<void>;
