import type { ClusterNode } from './system.ts';

/** The node operations available to a custom fault. Each function waits until it is done. */
export type NodeControl = Readonly<{
  nodes: readonly ClusterNode[];
  /** The settings of the run, without secrets. */
  settings: Readonly<Record<string, string>>;
  /** Runs a shell script in the container of a running node, and returns its output. Throws unless it exits with status 0. */
  run: (node: ClusterNode, script: string) => Promise<string>;
  /** Restarts a node from another image, keeping the directories of `data`. Null: from its original image. */
  replaceImage: (node: ClusterNode, image: string | null) => Promise<void>;
  /** Whether the node runs its original image. */
  hasFirstImage: (node: ClusterNode) => Promise<boolean>;
  /** Ends all processes of a node. */
  kill: (node: ClusterNode) => Promise<void>;
  /** Starts a node with its old data or, as a `replacement`, without data (the node's command must ensure that). */
  start: (node: ClusterNode, as?: 'restart' | 'replacement') => Promise<void>;
}>;

/** A custom fault from a system definition. `victims`: the nodes that the schedule has chosen. */
export interface CustomFault {
  /** False: it also works on processes and in the simulator, because it uses neither `run` nor `replaceImage` (default: true). */
  readonly needsContainers?: boolean;
  /** The change that the user must make before the fault can work with these settings; null: none is needed. */
  objection?(settings: NodeControl['settings']): string | null;
  inject(control: NodeControl, victims: readonly ClusterNode[]): Promise<unknown>;
  /** Observes whether the fault is in force; a command that succeeded is no proof. */
  probe(
    control: NodeControl,
    victims: readonly ClusterNode[],
  ): Promise<Readonly<{ isInForce: boolean; evidence: string }>>;
  heal(control: NodeControl, victims: readonly ClusterNode[]): Promise<unknown>;
}
