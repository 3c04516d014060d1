import type { CheckedClaims } from '#definitions';
import { UsageError } from '#foundation';
import { nodeFiles, type RunFiles, readObservations } from '#harness/stored';
import { type QuorumSystem, systemJson, systemText } from '#quorums';
import type { PaxosRunPlan } from '../plan/paxos-run-plan.ts';
import { auditPaxos } from './audit-paxos.ts';

/** Checks only the journals of a stored run. @throws UsageError if `asked` are other quorums than those of the run */
export async function checkJournals(
  files: RunFiles,
  plan: PaxosRunPlan,
  asked: QuorumSystem | null,
): Promise<CheckedClaims> {
  const { quorums } = plan;
  if (asked !== null && JSON.stringify(systemJson(asked)) !== JSON.stringify(systemJson(quorums))) {
    throw new UsageError(
      `the built-in nodes of ${files.directory} ran with ${systemText(quorums)}; leave out --quorums.`,
    );
  }
  const nodes = nodeFiles(files, plan.nodes, readObservations(files));
  const { verdicts } = await auditPaxos(plan, nodes, { ops: [], digests: null, alarms: [] });
  if (verdicts.length > 0) return { quorums, verdicts };
  const reasons = ['The journals of the nodes cannot be checked.'];
  return { quorums, verdicts: [{ checker: 'claims', verdict: { kind: 'unknown', reasons } }] };
}
