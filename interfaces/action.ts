import type { QuorumSystem } from '#quorums';
import type { ClusterNode, NodeAddress } from './system.ts';

/** What an action can use besides its node. */
export type ActionTools = Readonly<{
  /**
   * Another node, for example as the next leader. Each attempt gets the next one. In a cluster of one, it is the node itself.
   * In `members`, it is the node that leaves or joins. It has `advertised`.
   */
  other: ClusterNode;
  /**
   * Runs a shell script beside the node: in its container, or else in the folder of the definition. Returns its output, and throws unless
   * it exits with status 0.
   */
  run: (script: string) => Promise<string>;
  /** Aborts when the attempt is over. */
  signal: AbortSignal;
}>;

/** One attempt of an action. It has succeeded unless it throws or returns false. It has to be safe to repeat. */
export type ActionAttempt = (
  at: ClusterNode,
  settings: Readonly<Record<string, string>>,
  tools: ActionTools,
) => Promise<unknown>;

/** Something that an operator does to a running node, such as a compaction. `at: 'leader'`: only the leader can do it. */
export type Action = ActionAttempt | Readonly<{ perform: ActionAttempt; at?: 'leader' }>;

/** How an operator changes the members. A remaining member gets each attempt, which has to succeed also if the change is already made. */
export type Members = Readonly<{
  /** Succeeds when the cluster has decided that `other` is no member. */
  remove: ActionAttempt;
  /** Succeeds when `other` is a member. Absent: a new member joins by itself. */
  add?: ActionAttempt;
  /** How a change of the quorums lets a member join without a vote, and gives it its vote. `promote` has to fail until it has caught up. */
  learner?: Readonly<Record<'add' | 'promote', ActionAttempt>>;
  /** The settings of a new member, for all its starts. */
  join?: Readonly<Record<string, string>>;
  /** Whether a new member starts before `add` (default: false). */
  startFirst?: boolean;
}>;

/** An attempt as an environment asks for it. `number` counts from 0. `runBeside` is absent if the node has no container. */
export type ActionRequest = Readonly<{
  name: string;
  number: number;
  /** The node that leaves or joins, if `name` is `remove`, `add`, `add-learner` or `promote` of the members. */
  member?: string | undefined;
  /** The quorums that the cluster is asked for, if `name` is `reconfigure`. */
  quorums?: QuorumSystem | undefined;
  /** The other node of an action (default: it depends on the number). */
  other?: string | undefined;
  at: NodeAddress;
  runBeside?: ((script: string) => Promise<string>) | undefined;
}>;
