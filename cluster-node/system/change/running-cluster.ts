import { statSync } from 'node:fs';
import { invariant, UsageError } from '#foundation';
import { adminPortsOf, runDirectories } from '#harness/cluster';
import type { Address, QuorumNode } from '#interfaces';
import { paxosContact } from '../paxos-system.ts';

/** The responding built-in nodes of a running cluster. `name`: the cluster's display name. */
export type RunningCluster = Readonly<{ name: string; nodes: readonly QuorumNode[] }>;

const answerTimeoutMs = 2_000;

/** The cluster with a node at `asked`, given as `HOST:PORT`, or else the cluster of the newest active run in `store`. @throws UsageError */
export async function runningCluster(asked: string | undefined, store: string): Promise<RunningCluster> {
  if (asked !== undefined) {
    const node = nodeAt(addressIn(asked));
    if (await answers(node)) return { name: asked, nodes: [node] };
    throw new UsageError(`--node ${asked}: no built-in node answers there; specify its administration port.`);
  }
  for (const directory of runsIn(store)) {
    const known = [...adminPortsOf(directory).values()].map((port) => nodeAt({ host: '127.0.0.1', port }));
    const areUp = await Promise.all(known.map(answers));
    const nodes = known.filter((_, place) => areUp[place] === true);
    if (nodes.length > 0) return { name: directory, nodes };
  }
  throw new UsageError(`no run in ${store} has running nodes; start one, or specify a node with --node HOST:PORT.`);
}

/** The built-in node with this administration port. */
function nodeAt({ host, port }: Address): QuorumNode {
  const { quorumControl } = paxosContact;
  invariant(quorumControl !== undefined, 'the built-in node can change its quorums');
  const node = `${host}:${port}`;
  return quorumControl.nodeAt(node, () => ({ node, client: { host, port }, adminPort: port }));
}

async function answers(node: QuorumNode): Promise<boolean> {
  return (await node.known(answerTimeoutMs)) !== null;
}

function addressIn(text: string): Address {
  const { host = '', port = '' } = /^\[?(?<host>[^\]]+?)\]?:(?<port>\d{1,5})$/.exec(text)?.groups ?? {};
  if (host !== '' && Number(port) > 0 && Number(port) < 65_536) return { host, port: Number(port) };
  throw new UsageError(`--node takes HOST:PORT, such as 127.0.0.1:7003, not "${text}".`);
}

/** The directories of all runs, the newest first. */
function runsIn(store: string): readonly string[] {
  const runs = runDirectories(store);
  const begun = new Map(runs.map((run) => [run, statSync(run).birthtimeMs]));
  return runs.toSorted((one, other) => (begun.get(other) ?? 0) - (begun.get(one) ?? 0));
}
