import { join } from 'node:path';
import type { Children } from './children.ts';
import { freePorts, type LoadedCluster, optionArguments, untilReady } from './cluster.ts';
import { DelayedLinks } from './delayed-links.ts';
import { nodeStatus } from './node-status.ts';
import type { Protocol } from './options.ts';

const main = join(import.meta.dirname, '../../cluster-node/main.ts');
const readyTimeoutMs = 20_000;

/** Quorum sizes: phase 1, phase 2 of classic rounds, phase 2 of fast rounds (null: no fast rounds). */
export type QuorumSizes = Readonly<{ phase1: number; classic: number; fast: number | null }>;

/**
 * The measured quorum sizes for 3 and 5 nodes. With 5 nodes, the flexible sizes are the smallest phase-2 quorums that
 * tolerate one crash in phase 1. With 3 nodes there is no such choice.
 */
export function quorumSizes(protocol: Protocol, nodes: number): QuorumSizes {
  const majority = Math.floor(nodes / 2) + 1;
  const flexible = nodes === 3 ? { phase1: 3, classic: 1 } : { phase1: 4, classic: 2 };
  switch (protocol) {
    case 'classic':
      return { phase1: majority, classic: majority, fast: null };
    case 'flexible':
      return { ...flexible, fast: null };
    case 'fast':
      return { phase1: majority, classic: majority, fast: nodes === 3 ? 3 : 4 };
    case 'fast-flexible':
      return { ...flexible, fast: nodes === 3 ? 2 : 4 };
  }
}

/** For example `8/3/7`: phase 1 / phase 2 of classic rounds / phase 2 of fast rounds, if there are any. */
export function sizesText({ phase1, classic, fast }: QuorumSizes): string {
  return [phase1, classic, ...(fast === null ? [] : [fast])].join('/');
}

/** A cluster of Ballotproof's own nodes, with access to their status. */
export interface PaxosCluster extends LoadedCluster {
  readonly adminPorts: readonly number[];
}

/** Starts nodes on loopback in the same way as a run, and waits for a leader. */
export async function startPaxosCluster(
  children: Children,
  directory: string,
  options: Readonly<{
    protocol: Protocol;
    nodes: number;
    sizes: QuorumSizes;
    profileDirectory?: string | null;
    recordsInputs?: boolean;
    linkDelayMs?: number;
  }>,
): Promise<PaxosCluster> {
  const { protocol, nodes, sizes, profileDirectory = null, recordsInputs = false, linkDelayMs = 0 } = options;
  const names = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const ports = await freePorts(4 * nodes);
  const portOf = (index: number, offset: number): number => ports[4 * index + offset] ?? 0;
  const portsAt = (offset: number): number[] => names.map((_, index) => portOf(index, offset));
  const links = linkDelayMs === 0 ? null : new DelayedLinks(portsAt(3), portsAt(0), linkDelayMs);
  const reachedAt = links === null ? 0 : 3;
  const nodeArgs = profileDirectory === null ? [] : ['--cpu-prof', `--cpu-prof-dir=${profileDirectory}`];
  const started = names.map((name, index) => {
    const data = join(directory, name);
    const args = optionArguments({
      id: name,
      nodes: names.join(','),
      peer: names.flatMap((peer, other) => (other === index ? [] : [`${peer}=127.0.0.1:${portOf(other, reachedAt)}`])),
      'peer-port': portOf(index, 0),
      'client-port': portOf(index, 1),
      'admin-port': portOf(index, 2),
      data,
      trace: join(directory, `${name}.trace`),
      protocol,
      phase1: sizes.phase1,
      classic: sizes.classic,
      fast: sizes.fast ?? [],
    });
    return children.start(
      process.execPath,
      [...nodeArgs, main, ...args, ...(recordsInputs ? ['--record-inputs'] : [])],
      join(directory, `${name}.log`),
    );
  });
  await untilReady(
    started,
    async () => {
      const statuses = await Promise.all(portsAt(2).map(nodeStatus));
      return statuses.every(({ leader, isFast }) => leader !== null && isFast === (sizes.fast !== null));
    },
    readyTimeoutMs,
  );
  return {
    kind: 'paxos',
    clientPorts: portsAt(1),
    adminPorts: portsAt(2),
    [Symbol.asyncDispose]: async () => {
      await Promise.all(started.map((child) => child.stop()));
      await links?.[Symbol.asyncDispose]();
    },
  };
}
