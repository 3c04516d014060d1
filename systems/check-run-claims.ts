import type { PaxosRunPlan } from '#cluster-node/system';
import type { DefinedRunPlan } from '#definitions';
import { auditDefinedClaims, claimQuorums } from '#definitions';
import { UsageError } from '#foundation';
import { nodeFiles, readObservations, runFiles } from '#harness/run';
import type { NamedVerdict } from '#interfaces';
import { nodeNames, type QuorumSystem, systemJson, systemText } from '#quorums';
import { readRun } from './read-run.ts';

/** Verdicts on claims, and the quorums that they were checked against. */
export type CheckedClaims = Readonly<{ verdicts: readonly NamedVerdict[]; quorums: QuorumSystem }>;

/** Checks only the claims of a stored run. `asked` replaces the quorums of a definition. @throws UsageError, OperatingError RUN_UNREADABLE */
export async function checkRunClaims(directory: string, asked: QuorumSystem | null): Promise<CheckedClaims> {
  const { files, plan, profile } = readRun(runFiles(directory));
  const nodes = nodeFiles(files, plan.nodes, readObservations(files));
  if (!('system' in plan)) {
    const { quorums } = plan as PaxosRunPlan;
    if (asked !== null && JSON.stringify(systemJson(asked)) !== JSON.stringify(systemJson(quorums))) {
      throw new UsageError(`the built-in nodes of ${directory} ran with ${systemText(quorums)}; leave out --quorums.`);
    }
    const { verdicts } = await profile.audit(nodes, { ops: [], digests: null, alarms: [] });
    return {
      quorums,
      verdicts: verdicts.length > 0 ? verdicts : [unknown(['The journals of the nodes cannot be checked.'])],
    };
  }
  const defined = plan as DefinedRunPlan;
  if (defined.system.claims === undefined) {
    throw new UsageError(
      `${directory} has no claims, because its definition had no key "claims". Add it, or name the logs in its folder "nodes" after --claims.`,
    );
  }
  const quorums = asked ?? claimQuorums(defined);
  if (nodeNames(quorums).length !== nodes.length) {
    throw new UsageError(
      `the run has ${nodes.length} nodes, but the quorums are defined for ${nodeNames(quorums).length}.`,
    );
  }
  const inOrder = nodeNames(quorums).flatMap((name) => nodes.filter(({ node }) => node === name));
  const audit = await auditDefinedClaims(defined, inOrder.length === nodes.length ? inOrder : nodes, asked);
  const gaps = audit.findings.filter(({ verdict }) => verdict === 'unknown').map(({ sentence }) => `${sentence}.`);
  const reasons = gaps.length === 0 && audit.verdicts.length === 0 ? audit.notJudged : gaps;
  return { quorums, verdicts: [...audit.verdicts, ...(reasons.length === 0 ? [] : [unknown(reasons)])] };
}

function unknown(reasons: readonly string[]): NamedVerdict {
  return { checker: 'claims', verdict: { kind: 'unknown', reasons } };
}
