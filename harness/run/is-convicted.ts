import { oracleVerdicts } from '#checker';
import { isCrash, standingExits } from '#harness/judge';
import type { Cluster } from '#interfaces';
import { clientNodes } from '#nemesis';
import type { NodeReports } from './clients/node-reports.ts';

/** Whether a run of a definition is `invalid`, and has no more to show: a node has crashed and is down, two replicas differ, or a term has two leaders. */
export function isConvicted(
  cluster: Pick<Cluster, 'nodes' | 'roles' | 'unexpectedExits' | 'deviations'>,
  { records }: Pick<NodeReports, 'records'>,
): boolean {
  // The judge does not blame nodes that were mistreated.
  if ((cluster.deviations?.() ?? []).length > 0) return false;
  if (standingExits(cluster.unexpectedExits()).some((exit) => isCrash(exit, { isExitViolation: true }))) return true;
  const { probes: _, ...answers } = records;
  return oracleVerdicts({ ...answers, nodes: clientNodes(cluster), ops: [] }).some(
    ({ verdict }) => verdict.kind === 'invalid',
  );
}
