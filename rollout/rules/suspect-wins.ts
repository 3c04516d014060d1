import { counted } from '#foundation';
import { joinedVotes, unexplainedWins } from '#nemesis';
import type { Staging } from './staged-rules.ts';

const and = new Intl.ListFormat('en-GB');

/** What the scenes saw of leaders with too few answers, with the remedy; null: there were none, or they are explained. Pure. */
export function whyWinsAreSuspect(stagings: readonly Staging[]): string | null {
  const all = joinedVotes(stagings.flatMap(({ votes }) => votes ?? []));
  const suspect = unexplainedWins(all);
  const [winner, ...others] = suspect[0]?.answered ?? [];
  if (winner === undefined) return null;
  const seen = `${winner} became the leader when only ${and.format(others)} had answered its last requests, which is no phase-1 quorum`;
  return `${seen} (${suspect.length} of ${counted(all.wins.length, 'election')} went like that); no client saw wrong data, but check how the nodes count their votes, also after a pre-vote`;
}
