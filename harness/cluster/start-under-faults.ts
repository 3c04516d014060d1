import { OperatingError, UsageError } from '#foundation';
import type { Cluster, FirstStartFaults, UnexpectedExit } from '#interfaces';
import type { Node } from './node.ts';

type StartParts = Readonly<{
  cluster: Cluster;
  nodes: readonly Node[];
  /** The cluster's own list. */
  exits: UnexpectedExit[];
  /** Starts the nodes that are down, and waits until all are ready. */
  startAll: (timeoutMs: number, signal: AbortSignal) => Promise<void>;
  /** Starts the roles that have steps of their own, and performs those. */
  prepareRoles: () => Promise<void>;
  readyTimeoutMs: number;
}>;

const startsAfter = 'a crash in the first start';

/**
 * Starts a cluster for the first time while faults crash its nodes. If it does not come up, the definition may just be wrong. So the crash
 * is blamed only if the command of a restart fails too, and the nodes do start with empty disks. The run goes on with those.
 * @throws as `startAll`
 */
export async function startUnderFaults(
  faults: FirstStartFaults,
  parts: StartParts,
  signal: AbortSignal,
): Promise<void> {
  const { cluster, nodes, exits, startAll, readyTimeoutMs } = parts;
  const repeatFirstStart = (repeats: boolean): void => {
    for (const { driver } of nodes) driver.repeatsFirstStart = repeats;
  };
  const killAll = (purpose: 'second-start' | 'empty-start'): Promise<void> =>
    faults.noted(cluster, purpose)({ kind: 'kill', nodes: nodes.map(({ node }) => node) }, async () => {
      await Promise.all(nodes.map((node) => node.kill()));
      exits.length = 0;
      if (purpose === 'empty-start') for (const node of nodes) await node.erase();
    });
  repeatFirstStart(true);
  const started = Promise.withResolvers<Error | null>();
  const striking = faults.strike(cluster, started.promise);
  started.resolve(failureOfStart(parts, readyTimeoutMs * (faults.count + 1), signal));
  const [struck, failure] = await Promise.all([striking, started.promise]);
  repeatFirstStart(false);
  if (struck.length === 0 && failure !== null) throw failure;
  if (struck.length === 0) return;
  if (failure !== null) await killAll('second-start');
  // Without a failure this only waits, because a node may have been struck after it was ready.
  if ((await failureOfStart(parts, readyTimeoutMs, signal)) === null) return;
  const ends = exits.length > 0 ? [...exits] : await stuckNodes(parts, struck);
  await killAll('empty-start');
  repeatFirstStart(true);
  await parts.prepareRoles();
  await startAll(readyTimeoutMs, signal);
  repeatFirstStart(false);
  exits.unshift(...ends.map((end) => ({ ...end, startsAfter })));
}

/** Null: all nodes are ready. */
async function failureOfStart({ startAll }: StartParts, timeoutMs: number, signal: AbortSignal): Promise<Error | null> {
  const over = new AbortController();
  try {
    await startAll(timeoutMs, AbortSignal.any([signal, over.signal]));
    return null;
  } catch (error) {
    if (!signal.aborted && (error instanceof UsageError || error instanceof OperatingError)) return error;
    throw error;
  } finally {
    over.abort();
  }
}

function stuckNodes(
  { cluster, nodes, readyTimeoutMs }: StartParts,
  struck: readonly string[],
): Promise<readonly UnexpectedExit[]> {
  const status = `the cluster was not ready within ${readyTimeoutMs} ms`;
  const ends = nodes
    .filter(({ node }) => struck.includes(node))
    .map(async (member) => {
      const { node, log } = await member.failedStart(readyTimeoutMs);
      return { node, status, isStuck: true, logTail: log.tail, atNs: cluster.clock.nowNs() };
    });
  return Promise.all(ends);
}
