import { defaultProtocolOptions } from '#cluster-node';
import { quorumRunOptions } from '#definitions';
import type { OptionHelp } from '#harness/plan';
import type { QuorumSystem } from '#quorums';

/**
 * The options of `run` for the built-in node, as unchecked text. `quorums` may already be read. Undefined options are
 * derived from the others.
 */
export type PaxosRequest = Readonly<{
  nodes: string;
  protocol: string;
  phase1: string | undefined;
  classic: string | undefined;
  fast: string | undefined;
  /** Replaces `nodes` and the three sizes. */
  quorums: QuorumSystem | string | undefined;
  unsafeQuorums: boolean;
  changeTo: string | undefined;
  onBrokenPick: string;
  reads: string;
  votes: string;
  recovery: string;
  firstLeader: string;
  mutant: string | undefined;
}>;

/** The defaults, as shown in the help of `run`. */
export const paxosDefaults: PaxosRequest & Readonly<{ quorums: undefined }> = {
  nodes: '5',
  protocol: 'fast-flexible',
  phase1: undefined,
  classic: undefined,
  fast: undefined,
  quorums: undefined,
  unsafeQuorums: false,
  changeTo: undefined,
  onBrokenPick: 'stop',
  reads: 'log',
  ...defaultProtocolOptions,
  mutant: undefined,
};

const option = (name: keyof PaxosRequest, flag: string, help: string): OptionHelp => {
  const usual = paxosDefaults[name];
  return { group: 'Built-in node', flag, help, ...(typeof usual === 'string' && { default: usual }) };
};

/** The help of these options. */
export const paxosRunOptions: Readonly<Record<keyof PaxosRequest, OptionHelp>> = {
  nodes: {
    group: 'Cluster',
    flag: '--nodes <n>',
    help: "number of nodes, 1 to 31 (default: the system's own; 5 for the built-in node)",
  },
  protocol: option('protocol', '--protocol <name>', 'classic, flexible, fast or fast-flexible'),
  reads: option('reads', '--reads <how>', 'how reads are served: log, index, lease, or local (unsafe)'),
  votes: option('votes', '--votes <to>', 'recipients of fast-round votes: proposer, or everybody'),
  recovery: option(
    'recovery',
    '--recovery <how>',
    'how collisions are recovered: coordinated, new-round or uncoordinated',
  ),
  firstLeader: option('firstLeader', '--first-leader <how>', 'elected, or first-node, which leads from the start'),
  mutant: option(
    'mutant',
    '--mutant <name>',
    'break one rule in every node; "ballotproof mutants --help-all" lists the protocol mutants, docs/paxos/running.md the data mutants',
  ),
  phase1: option('phase1', '--phase1 <n>', 'size of a phase-1 quorum, L (default: depends on --protocol)'),
  classic: option(
    'classic',
    '--classic <n>',
    'size of a phase-2 quorum in a classic round, R (default: depends on --protocol)',
  ),
  fast: option('fast', '--fast <n>', 'size of a phase-2 quorum in a fast round, F (default: depends on --protocol)'),
  ...quorumRunOptions,
  onBrokenPick: option(
    'onBrokenPick',
    '--on-broken-pick <how>',
    'what a coordinator does if two values may already be chosen: stop the node, or choose one of them',
  ),
};

/** The same options after `quorums` has been read. */
export type ReadPaxosRequest = Omit<PaxosRequest, 'quorums'> & Readonly<{ quorums: QuorumSystem | undefined }>;
