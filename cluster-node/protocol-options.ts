import { paxosRules, type Rules } from './protocol/rules.ts';
import { uncoordinatedRules } from './protocol/uncoordinated-rules.ts';

/**
 * Protocol variants, which must be the same on all nodes of a cluster. protocol.md 4.13.
 * - `votes`: the recipients of votes in fast rounds: the coordinator and the proposing node, or all nodes, so that a node
 *   need not wait for the leader while others write.
 * - `recovery`: the role that recovers a collision: the coordinator, from the votes it has received; the coordinator, after
 *   asking all acceptors; or the acceptors, which then send their votes to all nodes.
 * - `firstLeader`: whether the first node leads a new cluster immediately, without an election.
 */
export type ProtocolOptions = Readonly<{
  votes: 'proposer' | 'everybody';
  recovery: 'coordinated' | 'new-round' | 'uncoordinated';
  firstLeader: 'elected' | 'first-node';
}>;

type Choices = {
  readonly [Option in keyof ProtocolOptions]: readonly [ProtocolOptions[Option], ...ProtocolOptions[Option][]];
};

/** The choices of each option; the first one is the default. */
export const protocolChoices: Choices = {
  votes: ['proposer', 'everybody'],
  recovery: ['coordinated', 'new-round', 'uncoordinated'],
  firstLeader: ['elected', 'first-node'],
};

export const defaultProtocolOptions: ProtocolOptions = {
  votes: protocolChoices.votes[0],
  recovery: protocolChoices.recovery[0],
  firstLeader: protocolChoices.firstLeader[0],
};

/** Applies these options to `rules`, which are the correct rules or those of a mutant. A mutant keeps its bug. */
export function rulesWith(rules: Rules, { votes, recovery, firstLeader }: ProtocolOptions): Rules {
  const variant: Partial<Rules> = {
    ...(votes === 'everybody' && { hearsVote: () => true }),
    ...(recovery === 'new-round' && { isReport: () => false }),
    ...(recovery === 'uncoordinated' && uncoordinatedRules),
    ...(firstLeader === 'first-node' && { leadsUnasked: (self, isNew) => self === 0 && isNew }),
  };
  if (Object.keys(variant).length === 0) return rules;
  const isCorrect = (rule: string): boolean => Reflect.get(rules, rule) === Reflect.get(paxosRules, rule);
  return { ...rules, ...Object.fromEntries(Object.entries(variant).filter(([rule]) => isCorrect(rule))) };
}
