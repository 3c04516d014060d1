import { counted } from '#foundation';
import { held, type OracleVerdict, type RunRecords, type SeenLeader, untested, violated } from './oracle.ts';

const checker = 'one leader a term';

/** No two nodes lead the same term. Leaders of different terms may exist at the same time. */
export function oneLeaderATerm({ leaders }: RunRecords): readonly OracleVerdict[] {
  if (leaders === undefined) return [];
  const first = new Map<number, SeenLeader>();
  for (const seen of leaders) {
    if (seen.term === null) continue;
    const earlier = first.get(seen.term) ?? seen;
    first.set(seen.term, earlier);
    if (earlier.node === seen.node) continue;
    const sentence = `both ${earlier.node} (${earlier.source}) and ${seen.node} (${seen.source}) led the term ${seen.term}.`;
    return [violated(checker, 'Two leaders', sentence)];
  }
  return first.size === 0
    ? [untested(checker, 'no leader gave a whole number as its term; correct "term" in the definition')]
    : [held(checker, `${counted(first.size, 'term')} had a known leader, and none had two.`)];
}
