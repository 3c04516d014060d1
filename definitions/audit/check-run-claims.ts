import { UsageError } from '#foundation';
import { nodeFiles, type RunFiles, readObservations } from '#harness/stored';
import type { NamedVerdict } from '#interfaces';
import { votingNodes } from '#nemesis';
import { nodeNames, type QuorumSystem } from '#quorums';
import { nonVoters } from '../claims/defined-claims.ts';
import { type AuditedPlan, auditDefinedClaims, claimQuorums } from './audit-defined.ts';

/** Verdicts on claims, and the quorums that they were checked against. */
export type CheckedClaims = Readonly<{ verdicts: readonly NamedVerdict[]; quorums: QuorumSystem }>;

/** Checks only the claims of a stored run. `asked` replaces the quorums of its definition. @throws UsageError */
export async function checkRunClaims(
  files: RunFiles,
  plan: AuditedPlan,
  asked: QuorumSystem | null,
): Promise<CheckedClaims> {
  const [nodes = [], others = []] = [votingNodes(plan.everyNode ?? plan), nonVoters(plan) ?? []].map((names) =>
    nodeFiles(files, names, readObservations(files)),
  );
  if (plan.system.claims === undefined) {
    throw new UsageError(
      `${files.directory} has no claims, because its definition had no key "claims". Add it, or name the logs in its folder "nodes" after --claims.`,
    );
  }
  const quorums = asked ?? claimQuorums(plan);
  const mayHaveGrown = asked === null && plan.everyNode !== undefined;
  if (!mayHaveGrown && nodeNames(quorums).length !== nodes.length) {
    throw new UsageError(
      `the run has ${nodes.length} nodes, but the quorums are defined for ${nodeNames(quorums).length}.`,
    );
  }
  const inOrder = nodeNames(quorums).flatMap((name) => nodes.filter(({ node }) => node === name));
  const audit = await auditDefinedClaims(
    plan,
    [...(inOrder.length === nodes.length ? inOrder : nodes), ...others],
    asked,
  );
  const gaps = audit.findings.filter(({ verdict }) => verdict === 'unknown').map(({ sentence }) => `${sentence}.`);
  const reasons = gaps.length === 0 && audit.verdicts.length === 0 ? audit.notJudged : gaps;
  const open: NamedVerdict = { checker: 'claims', verdict: { kind: 'unknown', reasons } };
  return { quorums, verdicts: [...audit.verdicts, ...(reasons.length === 0 ? [] : [open])] };
}
