import type { Attempt, Cluster, Completion, System } from '#interfaces';
import type { Workload } from '#workloads';
import { CuttingProxy } from './cutting-proxy.ts';

export type CutRequest = Readonly<{ system: System; cluster: Cluster; workloads: readonly Workload[] }>;

/** The outcome of a request whose connection was cut; `unseen`: the client did not send it through the proxy. */
export type CutOutcome = Readonly<{ arrivals: number; completion: Completion }> | 'unseen' | 'no-value';

/** An unused loopback address: all of 127.0.0.0/8 is local. */
const proxyHost = '127.77.66.55';
const value = 1_718_394_013;
const timeLimitMs = 6_000;
/** A driver may wait before it retries. */
const lateMs = 1_500;

/**
 * Cuts the connection of a client after its request has reached the node, and counts how often the request arrives. The client of a follower
 * may go straight to the leader, so each of `nodes` is tried until one gets the request.
 */
export async function cutRequest(request: CutRequest, nodes: readonly string[]): Promise<CutOutcome> {
  for (const node of nodes) {
    const outcome = await cutAt(request, node);
    if (outcome !== 'unseen') return outcome;
  }
  return 'unseen';
}

async function cutAt({ system, cluster, workloads }: CutRequest, node: string): Promise<CutOutcome> {
  const [write] = workloads.flatMap((part) =>
    part.writeOf === undefined ? [] : { ...part.writeOf(value), workload: part.name },
  );
  const target = await cluster.listening?.(node);
  if (write === undefined || target === undefined) return 'no-value';
  await using proxy = await CuttingProxy.open({ host: proxyHost, target, value });
  const { ports } = target;
  await using client = system.connect({ node, client: { host: proxyHost, port: 0 }, ports, adminPort: null });
  const attempt: Attempt = { client: 'check', sequence: 1, acknowledged: 1, ...write };
  const completion = await client.attempt(attempt, timeLimitMs);
  await cluster.clock.sleep(lateMs);
  return proxy.arrivals === 0 ? 'unseen' : { arrivals: proxy.arrivals, completion };
}
