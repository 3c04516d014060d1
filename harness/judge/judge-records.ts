import { type NodeRecords, type Op, oracleVerdicts } from '#checker';
import type { NamedVerdict, SystemAudit, SystemProfile } from '#interfaces';
import { healingProblems } from './fault-windows.ts';

/** A run, and what its nodes have shown of themselves. */
export type RecordedRun = Readonly<{
  nodes: readonly string[];
  ops: readonly Op[];
  records: NodeRecords;
  profile: Pick<SystemProfile, 'oracles'>;
  audit: Pick<SystemAudit, 'leaders'>;
}>;

/** The verdicts of the oracles. */
export function judgeRecords({ nodes, ops, records, profile, audit }: RecordedRun): readonly NamedVerdict[] {
  if (profile.oracles === undefined) return [];
  const leaders = [...(records.leaders ?? []), ...(audit.leaders ?? [])];
  return oracleVerdicts({
    ...records,
    ...(leaders.length > 0 && { leaders }),
    // A node that is still cut off cannot catch up.
    ...(healingProblems(ops).length > 0 && { localReads: [] }),
    nodes,
    ops,
    allowedAssertions: profile.oracles.allowedAssertions,
  });
}
