import { type NodeRecords, type Op, oracleVerdicts, type RunRecords } from '#checker';
import type { NamedVerdict, SystemAudit, SystemProfile } from '#interfaces';
import { healingProblems } from './fault-windows.ts';

/** A run, and what its nodes have shown of themselves. */
export type RecordedRun = Readonly<{
  nodes: readonly string[];
  mayLead?: readonly string[];
  ops: readonly Op[];
  records: NodeRecords;
  profile: Pick<SystemProfile, 'oracles'>;
  audit: Pick<SystemAudit, 'leaders'>;
}>;

/** The verdicts of the oracles. */
export function judgeRecords({ nodes, mayLead, ops, records, profile, audit }: RecordedRun): readonly NamedVerdict[] {
  if (profile.oracles === undefined) return [];
  return oracleVerdicts({
    ...records,
    ...electionsIn(audit, profile.oracles.leaderLog, records),
    // A node that is still cut off cannot catch up. Local reads exist only if all nodes were ready.
    ...(healingProblems(ops, { wereReadyLater: true }).length > 0 && { localReads: [] }),
    nodes,
    mayLead,
    ops,
    allowedAssertions: profile.oracles.allowedAssertions,
  });
}

function electionsIn(
  { leaders = [] }: RecordedRun['audit'],
  text: string | undefined,
  { probes }: NodeRecords,
): Pick<RunRecords, 'leaderLog'> {
  if (text === undefined) return {};
  if (probes !== undefined) return { leaderLog: { text, lines: leaders } };
  const lines = leaders.flatMap((line) => (line.earlierTerm === undefined ? [] : { ...line, term: line.earlierTerm }));
  return lines.length === 0 ? {} : { leaderLog: { text, lines } };
}
