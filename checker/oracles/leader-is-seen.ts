import { held, lastError, type OracleVerdict, type Probes, type RunRecords, untested } from './oracle.ts';

const checker = 'leader';

/** `leader` tells the leader from the others, until the end of the run. Faults are aimed with it, and terms come from it. */
export function leaderIsSeen({ nodes: all, mayLead: nodes = all, probes }: RunRecords): readonly OracleVerdict[] {
  if (probes?.declared.includes('leader') !== true) return [];
  const gap = gapIn(probes, nodes);
  if (gap !== null) return [untested(checker, gap, 'unansweredRequest')];
  const led = nodes.filter((node) => probes.roles[node]?.led !== undefined);
  return [held(checker, `${led.join(', ')} reported to lead.`)];
}

function gapIn(probes: Probes, nodes: readonly string[]): string | null {
  const { roles, lateMs, settledMs } = probes;
  const claims = Object.values(roles).flatMap(({ led }) => led ?? []);
  const error = lastError(probes, 'leader', nodes);
  if (Object.keys(roles).length === 0) return `no node answered "leader"${error}`;
  if (claims.length === 0) return `"leader" was true for no node${error}`;
  if (claims.every(({ lastMs }) => lastMs < (lateMs ?? 0)))
    return `"leader" was true for no node while the last writes were acknowledged, or later${error}`;
  const always = nodes.filter((node) => roles[node]?.hasFollowed === false);
  if (always.length > 1) return `"leader" was always true for ${always.join(', ')}, so it does not tell who leads`;
  // Without terms, a follower may answer with an error. With them, it could be a second leader.
  if (claims.every(({ term }) => term === undefined)) return null;
  const silent = nodes.filter((node) => (roles[node]?.lastMs ?? -1) < settledMs);
  if (silent.length === 0) return null;
  return `${silent.join(', ')} did not answer "leader" after the last write and fault, so a second leader could be missed${lastError(probes, 'leader', silent)}`;
}
