/** What `hunt` may draw besides its usual choices, and what it must leave out. */
export type HuntOffer = Readonly<{
  /** The values to draw for each setting. The system has to keep its promises with each of them. Other settings are never drawn. */
  settings?: Readonly<Record<string, readonly string[]>>;
  /** Further faults that the system has to survive, as in `--nemesis`: for example `power`, `disk:slow` or a custom fault. */
  faults?: readonly string[];
  /** Those of `faults` that the user has not asked for. A hunt only names one that cannot run here, and refuses any other. */
  byDefault?: readonly string[];
  /** Whether its power failures lose only whole writes, because the user has not asked for them (default: false). */
  tearsNoWrites?: boolean;
  /** For the name of a fault, the settings as `key=value` without which the system need not survive it. */
  onlyWith?: Readonly<Record<string, readonly string[]>>;
  /** Workloads and faults that are not drawn: for example `lock`, `kill` or `partition:bridge`. */
  without?: readonly string[];
  /** Whether the user has no definition in which to offer more, as with a program for Maelstrom (default: false). */
  isFixed?: boolean;
  /** Whether dense runs keep its usual rate and number of clients, because each operation is expensive (default: false). */
  keepsLoad?: boolean;
  /** Whether the first run ends all nodes at once, because its set-up is more likely wrong than its code (default: false). */
  beginsWithBlackout?: boolean;
  /** Whether it promises that writes last, so that a hunt has to end a node (default: false). */
  needsEnding?: boolean;
  /** The numbers of nodes that dense runs take in turn; the first is the usual one. */
  nodes?: readonly number[];
}>;
