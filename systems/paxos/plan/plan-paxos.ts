import { currentRulesVersion, dataBugs, mutants, protocolChoices } from '#cluster-node';
import { oneOf } from '#foundation';
import type { PaxosPlan } from './paxos-plan.ts';
import { paxosDefaults, type ReadPaxosRequest } from './paxos-request.ts';
import { planQuorums } from './plan-quorums.ts';

/** The nodes of a run, and the part of its plan that only the built-in node has. @throws UsageError for an invalid option */
export function planPaxos(given: Partial<ReadPaxosRequest>): Readonly<{ nodes: readonly string[]; own: PaxosPlan }> {
  const { nodes, protocol, quorums } = planQuorums(given);
  const { unsafeQuorums, onBrokenPick, reads, votes, recovery, firstLeader, mutant } = { ...paxosDefaults, ...given };
  return {
    nodes,
    own: {
      protocol,
      quorums,
      unsafeQuorums,
      onBrokenPick: oneOf('--on-broken-pick', onBrokenPick, ['stop', 'choose']),
      reads: oneOf('--reads', reads, ['log', 'index', 'lease', 'local']),
      variants: {
        votes: oneOf('--votes', votes, protocolChoices.votes),
        recovery: oneOf('--recovery', recovery, protocolChoices.recovery),
        firstLeader: oneOf('--first-leader', firstLeader, protocolChoices.firstLeader),
      },
      mutant: mutant === undefined ? null : oneOf('--mutant', mutant, [...mutants.keys(), ...dataBugs.keys()]),
      rulesVersion: currentRulesVersion,
      messages: null,
    },
  };
}
