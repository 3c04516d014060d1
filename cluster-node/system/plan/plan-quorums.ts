import { hasFastRounds } from '#cluster-node';
import { refuseUnsafeQuorums } from '#definitions';
import { oneOf, UsageError, wholeNumber } from '#foundation';
import { nodeNames, nodeSetNodesMax, type QuorumSystem, usesFastRounds } from '#quorums';
import { chosenSizes } from './chosen-sizes.ts';
import type { PaxosPlan, ProtocolName } from './paxos-plan.ts';
import { paxosDefaults, type ReadPaxosRequest } from './paxos-request.ts';

/** Requested quorums. Undefined values are derived from the other options. */
export type QuorumRequest = Partial<
  Pick<ReadPaxosRequest, 'nodes' | 'protocol' | 'quorums' | 'phase1' | 'classic' | 'fast' | 'unsafeQuorums'>
>;

export type PlannedQuorums = Pick<PaxosPlan, 'protocol' | 'quorums'> & Readonly<{ nodes: readonly string[] }>;

/**
 * The quorums of a run, from a quorum system or from sizes, with the protocol and the nodes.
 * @throws UsageError when options contradict each other, or the quorums are not known to be safe without --unsafe-quorums
 */
export function planQuorums(request: QuorumRequest): PlannedQuorums {
  const { protocol, quorums } =
    request.quorums === undefined ? planSizes(request) : planSystem(request.quorums, request);
  if (request.unsafeQuorums !== true) refuseUnsafeQuorums(quorums);
  return { nodes: nodeNames(quorums), protocol, quorums };
}

const protocols: readonly ProtocolName[] = ['classic', 'flexible', 'fast', 'fast-flexible'];

function planSizes(request: QuorumRequest): Omit<PlannedQuorums, 'nodes'> {
  const nodes = wholeNumber('--nodes', request.nodes ?? paxosDefaults.nodes, 1, nodeSetNodesMax);
  const protocol = oneOf('--protocol', request.protocol ?? paxosDefaults.protocol, protocols);
  if (!hasFastRounds(protocol) && request.fast !== undefined) {
    throw new UsageError(`--fast cannot be combined with --protocol ${protocol}, which has no fast rounds.`);
  }
  const sizes = chosenSizes(protocol, nodes, {
    phase1: size('--phase1', request.phase1, nodes),
    classic: size('--classic', request.classic, nodes),
    fast: size('--fast', request.fast, nodes),
  });
  return { protocol, quorums: { kind: 'cardinality', nodes, ...sizes } };
}

function size(option: string, text: string | undefined, nodes: number): number | undefined {
  return text === undefined ? undefined : wholeNumber(option, text, 1, nodes);
}

function planSystem(quorums: QuorumSystem, request: QuorumRequest): Omit<PlannedQuorums, 'nodes'> {
  for (const option of ['nodes', 'phase1', 'classic', 'fast'] as const) {
    if (request[option] === undefined) continue;
    throw new UsageError(`--quorums and --${option} cannot be combined.`);
  }
  const isFast = usesFastRounds(quorums);
  if (request.protocol === undefined) return { protocol: isFast ? 'fast-flexible' : 'flexible', quorums };
  const protocol = oneOf('--protocol', request.protocol, protocols);
  if (hasFastRounds(protocol) === isFast) return { protocol, quorums };
  throw new UsageError(
    isFast
      ? `--protocol ${protocol} has no fast rounds, but --quorums defines fast quorums; remove them, or use --protocol fast-flexible.`
      : `--protocol ${protocol} has fast rounds, but --quorums defines no fast quorums; add them, or use --protocol flexible.`,
  );
}
