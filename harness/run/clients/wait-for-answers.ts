import { lacksAnswers } from '#checker';
import type { Cluster } from '#interfaces';
import { clientNodes, leaderNodes } from '#nemesis';
import type { NodeReports } from './node-reports.ts';

const askTimeoutMs = 2000;
const askAgainMs = 500;

/** Asks the nodes for their roles and hashes while an oracle lacks answers, as when a node still catches up or an election is open. */
export async function waitForAnswers(
  cluster: Pick<Cluster, 'nodes' | 'roles' | 'status' | 'digest' | 'clock'>,
  reports: Pick<NodeReports, 'records'>,
  { timeoutMs, signal }: Readonly<{ timeoutMs: number; signal: AbortSignal }>,
): Promise<void> {
  const { clock } = cluster;
  const nodes = clientNodes(cluster);
  const mayLead = leaderNodes(cluster);
  const asked = [...new Set([...nodes, ...mayLead])];
  let untilNs: number | undefined;
  while (lacksAnswers({ ...reports.records, nodes, mayLead, ops: [] })) {
    untilNs ??= clock.nowNs() + timeoutMs * 1e6;
    if (clock.nowNs() >= untilNs) return;
    await clock.sleep(askAgainMs, signal);
    await Promise.all(
      asked.flatMap((node) => [cluster.status(node, askTimeoutMs), cluster.digest(node, askTimeoutMs)]),
    );
  }
}
