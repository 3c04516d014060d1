import type { AcceptorReport } from './acceptor-rules.ts';
import type { Message, MessageOf, VoteEntry } from './messages.ts';

/**
 * The answer to a phase 1a, split into one or more messages of up to `votesPerPart` entries. The coordinator combines parts
 * of several answers, so an instance has to be in the same part each time, regardless of later votes.
 */
export function phase1bParts(
  { round, from }: MessageOf<'phase1a'>,
  { votes, chosen }: AcceptorReport,
  { votesPerPart }: Readonly<{ votesPerPart: number }>,
): readonly Message[] {
  const cut = cutByInstance(votes, from, votesPerPart);
  const parts = Math.max(1, cut.length, Math.ceil(chosen.length / votesPerPart));
  return Array.from({ length: parts }, (_, part): Message => {
    const start = part * votesPerPart;
    return {
      kind: 'phase1b',
      round,
      from,
      part,
      parts,
      votes: cut[part] ?? [],
      chosen: chosen.slice(start, start + votesPerPart),
    };
  });
}

/** Each part has the votes of the next `size` instances. The votes are sorted by instance, and none is below `from`. */
function cutByInstance(votes: readonly VoteEntry[], from: number, size: number): readonly (readonly VoteEntry[])[] {
  const parts: VoteEntry[][] = [];
  for (const vote of votes) {
    const part = Math.floor((vote[0] - from) / size);
    while (parts.length <= part) parts.push([]);
    parts[part]?.push(vote);
  }
  return parts;
}
