import { dataBugs, defaultProtocolOptions, mutants } from '#cluster-node';
import { oneOf } from '#foundation';
import type { NodesInRoles } from '#interfaces';
import { equalNodes } from '#nemesis';
import type { PaxosPlan } from './paxos-plan.ts';
import { paxosDefaults, type ReadPaxosRequest } from './paxos-request.ts';
import { planQuorums } from './plan-quorums.ts';
import { askedVariants } from './protocol-variants.ts';

/** The nodes of a run, and the part of its plan that only the built-in node has. @throws UsageError for an invalid option */
export function planPaxos(given: Partial<ReadPaxosRequest>): NodesInRoles & Readonly<{ own: PaxosPlan }> {
  const { nodes, protocol, quorums } = planQuorums(given);
  const { unsafeQuorums, onBrokenPick, reads, mutant } = { ...paxosDefaults, ...given };
  return {
    ...equalNodes(nodes),
    own: {
      protocol,
      quorums,
      unsafeQuorums,
      onBrokenPick: oneOf('--on-broken-pick', onBrokenPick, ['stop', 'choose']),
      reads: oneOf('--reads', reads, ['log', 'index', 'lease', 'local']),
      variants: { ...defaultProtocolOptions, ...askedVariants(given) },
      mutant: mutant === undefined ? null : oneOf('--mutant', mutant, [...mutants.keys(), ...dataBugs.keys()]),
      messages: null,
    },
  };
}
