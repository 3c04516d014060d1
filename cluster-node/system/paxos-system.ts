import { posix } from 'node:path';
import { defaultProtocolOptions, type ProtocolOptions, type ReadMode, type RoundsBy } from '#cluster-node';
import { fileAsRun } from '#foundation';
import type { System } from '#interfaces';
import { equalNodes } from '#nemesis';
import { type QuorumSystem, quorumFamily, systemJson } from '#quorums';
import { askDigest, askHealth, askStatus } from './ask-node.ts';
import { PaxosEndpoint } from './paxos-client.ts';
import { type PaxosStart, paxosLaunch, paxosRecords } from './paxos-launch.ts';
import { variantOptions } from './plan/paxos-options.ts';
import { paxosQuorumControl } from './quorum-control.ts';
import { paxosSteering } from './steering/paxos-steering.ts';

/** The part of a run's plan that the nodes need. */
export type PaxosSettings = Readonly<{
  nodes: readonly string[];
  protocol: string;
  quorums: QuorumSystem;
  unsafeQuorums: boolean;
  onBrokenPick: 'stop' | 'choose';
  reads: ReadMode;
  mutant: string | null;
  /** Absent: the default ones. */
  variants?: ProtocolOptions;
  takesSnapshots?: boolean;
}>;

/** `roundsBy: 'request'` is for runs with a schedule of messages. It allows unsafe quorums, because nodes require that. */
export type PaxosSteering = Readonly<{ roundsBy: RoundsBy }>;

/** The system under test: nodes of the Fast Flexible Paxos family with the settings of `plan`. */
export function paxosSystem(plan: PaxosSettings, steering?: PaxosSteering): System {
  return {
    name: 'paxos',
    ...equalNodes(plan.nodes),
    quorums: quorumFamily(plan.quorums),
    ...paxosContact,
    ...paxosLaunch((start) => ({
      file: start.installation.node,
      args: [
        posix.join(start.installation.sources, fileAsRun('cluster-node/main.ts')),
        ...paxosArguments(plan, start, steering),
      ],
    })),
  };
}

/** The options of a node for one start. */
export function paxosArguments(plan: PaxosSettings, start: PaxosStart, steering?: PaxosSteering): readonly string[] {
  const isSteered = steering?.roundsBy === 'request';
  return [
    ...placeArguments(start, plan.nodes),
    plan.takesSnapshots === true ? '--snapshots' : '--record-inputs',
    ...ruleArguments(isSteered ? { ...plan, unsafeQuorums: true } : plan),
    ...(isSteered ? ['--rounds-by', 'request'] : []),
  ];
}

/** The protocol that the harness and clients use with a built-in node. */
export const paxosContact: Pick<System, 'connect' | 'isReady' | 'status' | 'digest' | 'steering' | 'quorumControl'> = {
  connect: ({ node, client }) => new PaxosEndpoint({ node, address: client }),
  isReady: ({ adminPort }) => askHealth(adminPort),
  status: ({ adminPort }, timeoutMs) => askStatus(adminPort, timeoutMs),
  digest: ({ adminPort }, timeoutMs) => askDigest(adminPort, timeoutMs),
  steering: paxosSteering,
  quorumControl: paxosQuorumControl,
};

function placeArguments(start: PaxosStart, nodes: readonly string[]): readonly string[] {
  const { node, ports, peers, directory, dataDirectory } = start;
  return [
    ...flags({ id: node, nodes: nodes.join(',') }),
    ...Object.entries(peers).flatMap(([peer, { host, port }]) => ['--peer', `${peer}=${host}:${port}`]),
    ...flags({
      'listen-host': start.host,
      'peer-port': ports.peer,
      'client-port': ports.client,
      'admin-port': ports.admin,
      data: dataDirectory,
      trace: posix.join(directory, paxosRecords.trace),
    }),
  ];
}

function ruleArguments(settings: PaxosSettings): string[] {
  const { protocol, quorums, onBrokenPick, reads, unsafeQuorums, mutant } = settings;
  const { variants = defaultProtocolOptions } = settings;
  return [
    ...flags({ protocol, ...quorumOptions(quorums), 'on-broken-pick': onBrokenPick, reads, mutant }),
    ...flags(
      Object.fromEntries(variantOptions(variants).map(([name, value]) => [name, value === true ? null : value])),
    ),
    ...(unsafeQuorums ? ['--unsafe-quorums'] : []),
  ];
}

function quorumOptions(quorums: QuorumSystem): Readonly<Record<string, string | number | null>> {
  if (quorums.kind !== 'cardinality') return { 'quorum-system': JSON.stringify(systemJson(quorums)) };
  const { phase1, classic, fast } = quorums;
  return { phase1, classic, fast };
}

/** `--name value` for each entry, without those that are null. */
function flags(values: Readonly<Record<string, string | number | null>>): string[] {
  return Object.entries(values).flatMap(([name, value]) => (value === null ? [] : [`--${name}`, String(value)]));
}
