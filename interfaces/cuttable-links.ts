import type { Link } from '#nemesis';

/** The number of a port. A local process gets its numbers from the run, so its ports go by their names, and its main one by ''. */
export type PortId = number | string;

/** With `port`, it stands only for the packets that have this port at its sender or at its receiver. */
export type CutLink = Link & Readonly<{ port?: Readonly<{ at: 'from' | 'to'; id: PortId }> }>;

/** The state of a link that a probe has proved; `undecided`: neither. */
export type LinkObservation = 'cut' | 'passes' | 'undecided';

/** `stopped`: a count of the senders' own traffic that cuts have stopped. `bypassed`: cut links whose nodes are connected in another way. */
export type LinkTraffic = Readonly<{ stopped: number; bypassed: readonly Link[] }>;

/** The links of a cluster, for partitions. */
export interface CuttableLinks {
  /** Cuts `links` until `owner` restores them. */
  cut(owner: object, links: readonly CutLink[]): Promise<void>;
  /** Restores the `links` that `owner` has cut, except those that another owner cuts too. */
  restore(owner: object, links: readonly CutLink[]): Promise<void>;
  /** Uses each link and returns their states in the same order. Has its own deadline. */
  observe(links: readonly CutLink[]): Promise<readonly LinkObservation[]>;
  /**
   * The traffic on `links` since they were last cut, without that of `observe`. Null or absent: the nodes record their messages themselves,
   * and the judge reads those.
   */
  traffic?(links: readonly CutLink[]): Promise<LinkTraffic | null>;
}
