import type { CuttableLinks } from './cuttable-links.ts';
import type { MessageGate } from './message-gate.ts';

/** One start of a node, as its router sees it. */
export type NodeLines = Readonly<{ take(output: string): void; end(): void }>;

/** A message whose way has just ended. `from` and `to` are nodes or services; a number is a client. `cut`: a partition dropped it. */
export type RoutedMessage = Readonly<{
  from: string | number;
  to: string | number;
  text: string;
  tookNs: number;
  fate: 'delivered' | 'closed' | 'cut';
}>;

/** `isVirtual`: the run is simulated. `capture`: gets each message for the diagram; absent: there is none. */
export type RouterContext = Readonly<{
  directory: string;
  isVirtual?: boolean;
  capture?: (message: RoutedMessage) => void;
}>;

/** Carries the messages of nodes that talk on their standard input and output. It runs in the controller, and is their only network. */
export interface LineRouter extends CuttableLinks {
  /** Aborts with a `UsageError` when a node prints something that cannot be routed, and with a `NodeLost` when simulated nodes loop. */
  readonly broken: AbortSignal;
  /** Holds only the messages between nodes, not those of services. */
  readonly gate: MessageGate;
  /** Call it for each start. `write` appends to the standard input of the node. */
  attach(node: string, write: (text: string) => void): NodeLines;
  /** Routes nothing more, and stores its counts in the run. A second call does nothing. */
  end(): void;
}
