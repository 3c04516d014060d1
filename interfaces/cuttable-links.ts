import type { Link } from '#nemesis';

/** The state of a link that a probe has proved; `undecided`: neither. */
export type LinkObservation = 'cut' | 'passes' | 'undecided';

/** `stopped`: a count of the senders' own traffic that cuts have stopped. `bypassed`: cut links whose nodes are connected in another way. */
export type LinkTraffic = Readonly<{ stopped: number; bypassed: readonly Link[] }>;

/** The links of a cluster, for partitions. */
export interface CuttableLinks {
  /** Cuts `links` until `owner` restores them. */
  cut(owner: object, links: readonly Link[]): Promise<void>;
  /** Restores the `links` that `owner` has cut, except those that another owner cuts too. */
  restore(owner: object, links: readonly Link[]): Promise<void>;
  /** Uses each link and returns their states in the same order. Has its own deadline. */
  observe(links: readonly Link[]): Promise<readonly LinkObservation[]>;
  /**
   * The traffic on `links` since they were last cut, without that of `observe`. Null or absent: the nodes record their messages themselves,
   * and the judge reads those.
   */
  traffic?(links: readonly Link[]): Promise<LinkTraffic | null>;
}
