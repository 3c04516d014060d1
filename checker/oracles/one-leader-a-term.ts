import { counted } from '#foundation';
import type { ExactCount } from '../history/exact-count.ts';
import {
  held,
  type OracleVerdict,
  type Probes,
  type RunRecords,
  type SeenLeader,
  untested,
  violated,
} from './oracle.ts';

const checker = 'one leader a term';

/** No two nodes lead the same term. Leaders of different terms may exist at the same time. */
export function oneLeaderATerm({ leaders, leaderLog, probes }: RunRecords): readonly OracleVerdict[] {
  if (leaders === undefined && leaderLog === undefined) return [];
  const first = new Map<ExactCount, SeenLeader>();
  for (const seen of [...(leaders ?? []), ...(leaderLog?.lines ?? [])]) {
    if (seen.term === null) continue;
    const earlier = first.get(seen.term) ?? seen;
    first.set(seen.term, earlier);
    if (earlier.node === seen.node) continue;
    const sentence = `both ${earlier.node} (${earlier.source}) and ${seen.node} (${seen.source}) led the term ${seen.term}.`;
    return [{ checker, verdict: { ...violated(checker, 'Two leaders', sentence).verdict, leaders: [earlier, seen] } }];
  }
  const ofTerms = probes && leaders && termGap(probes);
  const gap = ofTerms ?? (probes && leaderLog && logGap(leaderLog, probes));
  if (typeof gap === 'string') return [untested(checker, gap, ofTerms ? 'noNumber' : 'noLoggedLeader')];
  return first.size === 0
    ? [untested(checker, 'no leader gave a whole number as its term; correct "term" in the definition', 'noNumber')]
    : [held(checker, `${counted(first.size, 'term')} had a known leader, and none had two.`)];
}

/** For the answers and for the logs, a copy of the records in which another node also leads their last term. */
export function plantLeaders(records: RunRecords): readonly RunRecords[] {
  const { leaders, leaderLog } = records;
  const withRival = (seen: readonly SeenLeader[]): readonly SeenLeader[] => {
    const last = seen.findLast(({ term }) => term !== null);
    return last === undefined ? seen : [...seen, { ...last, node: `not ${last.node}` }];
  };
  return [
    ...(leaders === undefined ? [] : [{ ...records, leaders: withRival(leaders) }]),
    ...(leaderLog === undefined
      ? []
      : [{ ...records, leaderLog: { ...leaderLog, lines: withRival(leaderLog.lines) } }]),
  ];
}

function termGap({ roles, terms }: Probes): string | null {
  if (terms.changed > 1 && terms.kept === 0)
    return 'the "term" of a leader changed with the writes, so two leaders would not give the same; correct it in the definition';
  const [node] = Object.entries(roles).find(([, { led }]) => led !== undefined && (led.term ?? null) === null) ?? [];
  return node === undefined ? null : `${node} led without a whole number as its term; correct "term" in the definition`;
}

/** Why the logs may lack elections; null: nothing suggests it. */
function logGap({ text, lines }: NonNullable<RunRecords['leaderLog']>, { roles, settledMs }: Probes): string | null {
  const advice = 'correct "leaderLog" in the definition';
  if (lines.length === 0) return `no log has the text "${text}"; ${advice}`;
  const unread = [...new Map(lines.map((line) => [line.node, line])).values()].find(({ term }) => term === null);
  if (unread !== undefined)
    return `${unread.node} has "${text}" ${unread.source}, but no whole number follows it; ${advice}`;
  // An earlier leader may have been killed before it wrote its line.
  const all = Object.entries(roles).flatMap(([node, { led }]) => (led === undefined ? [] : { node, ...led }));
  const sinceMs = Math.min(settledMs, Math.max(...all.map(({ lastMs }) => lastMs)));
  const unlogged = all.find(
    (led) => led.lastMs >= sinceMs && !lines.some(({ node, term }) => node === led.node && term === (led.term ?? term)),
  );
  if (unlogged === undefined) return null;
  return `${unlogged.node} led in the end, but its log does not have "${text}" with its term; ${advice}`;
}
