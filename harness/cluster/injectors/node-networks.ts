/** What a kill can do to the networks of the nodes. An absent member: this environment cannot. */
export type NodeNetworks = Readonly<{
  /** From now on, no other node gets a TCP packet of this one. */
  silence?: (node: string) => Promise<Silence>;
  /** Gives a node that is down an address that it has not had lately. */
  move?: (node: string) => Promise<Move>;
}>;

export type Silence = Readonly<{
  /** Call it when the node has ended. Its kernel then forgets the connections. */
  afterKill(): Promise<void>;
  /** `isSilent`: no packet has told a peer of the end, and none will. `halfOpen`: the connections to peers that it has left. */
  observe(): Promise<Readonly<{ isSilent: boolean; halfOpen: number }>>;
  /** Call it before the node starts again. */
  end(): Promise<void>;
}>;

export type Move = Readonly<{
  from: string;
  to: string;
  /** Asks the network whether the node has the new address, and no longer the old one. */
  hasMoved: () => Promise<boolean>;
}>;
