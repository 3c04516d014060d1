import type { ClusterNode } from './system.ts';

/** What a fault of a definition may do with the nodes. Each function waits until it is done. */
export type NodeControl = Readonly<{
  nodes: readonly ClusterNode[];
  /** The settings of the run, without secrets. */
  settings: Readonly<Record<string, string>>;
  /** Runs a shell script in the container of a running node, and returns what it printed. Throws unless it ends with status 0. */
  run: (node: ClusterNode, script: string) => Promise<string>;
  /** Restarts a node from another image, with the directories of `data`. Null: from the image with which it began. */
  replaceImage: (node: ClusterNode, image: string | null) => Promise<void>;
  /** Whether the node runs the image with which it began. */
  hasFirstImage: (node: ClusterNode) => Promise<boolean>;
  /** Ends all processes of a node. */
  kill: (node: ClusterNode) => Promise<void>;
  /** Starts a node: with its old data, or as a `replacement`, which its command has to start without any. */
  start: (node: ClusterNode, as?: 'restart' | 'replacement') => Promise<void>;
}>;

/** A fault that a definition adds. `victims`: the nodes that the schedule has chosen. */
export interface OwnFault {
  /** What the user has to change before the fault can work with these settings; null: nothing. */
  objection?(settings: NodeControl['settings']): string | null;
  inject(control: NodeControl, victims: readonly ClusterNode[]): Promise<unknown>;
  /** Observes whether the fault is in force; a command that succeeded is no proof. */
  probe(
    control: NodeControl,
    victims: readonly ClusterNode[],
  ): Promise<Readonly<{ isInForce: boolean; evidence: string }>>;
  heal(control: NodeControl, victims: readonly ClusterNode[]): Promise<unknown>;
}
