/** A variant of iptables. A holder gets it as its argument. */
export type PacketFilter = 'nft' | 'legacy';

/** A request from the controller: a JSON line on the standard input of a holder. */
export type HolderRequest =
  | Readonly<{ id: number; kind: 'rules'; ruleSet: string }>
  | Readonly<{ id: number; kind: 'counters' }>
  | Readonly<{
      id: number;
      kind: 'dial';
      host: string;
      port: number;
      timeoutMs: number;
      localPort?: number | undefined;
    }>
  | Readonly<{ id: number; kind: 'ports' | 'peers' | 'contacts' | 'unanswered' | 'sockets' }>;

/** `connected` and `refused`: packets passed in both directions; `silent`: there was no response in time. */
export type DialOutcome = 'connected' | 'refused' | 'silent';

/** The response to a request: a JSON line, in any order. `text`: the counters, the tables of sockets, the outcome of a dial, or the
 * ports, peers, contacts or unanswered connections as JSON. */
export type HolderAnswer = Readonly<{ id: number; text: string }> | Readonly<{ id: number; error: string }>;
