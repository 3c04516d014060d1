import type { ClusterNode, NodeAddress } from './system.ts';

/** What an action can use besides its node. */
export type ActionTools = Readonly<{
  /** Another node, for example as the next leader. Each attempt gets the next one. In a cluster of one, it is the node itself. */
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

/** An attempt as an environment asks for it. `number` counts from 0. `runBeside` is absent if the node has no container. */
export type ActionRequest = Readonly<{
  name: string;
  number: number;
  at: NodeAddress;
  runBeside?: ((script: string) => Promise<string>) | undefined;
}>;
