import type { AcceptorReport } from './acceptor-rules.ts';
import type { Message, MessageOf, VoteEntry } from './messages.ts';

/**
 * The answer to a phase 1a, split into one or more messages of up to `votesPerPart` entries. The coordinator combines parts
 * of several answers, so `cutVotes` has to put an instance into the same part each time, regardless of later votes.
 */
export function phase1bParts(
  { round, from }: MessageOf<'phase1a'>,
  { votes, chosen }: AcceptorReport,
  { votesPerPart, cutVotes }: Readonly<{ votesPerPart: number; cutVotes: CutVotes }>,
): readonly Message[] {
  const cut = cutVotes(votes, from, votesPerPart);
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

/** Splits the votes of a report into parts of up to `size`. The votes are sorted by instance, and none is below `from`. */
export type CutVotes = (votes: readonly VoteEntry[], from: number, size: number) => readonly (readonly VoteEntry[])[];

/** Each part has the votes of the next `size` instances. */
export const cutByInstance: CutVotes = (votes, from, size) => {
  const parts: VoteEntry[][] = [];
  for (const vote of votes) {
    const part = Math.floor((vote[0] - from) / size);
    while (parts.length <= part) parts.push([]);
    parts[part]?.push(vote);
  }
  return parts;
};

/** Each part has the next `size` votes. If a vote is added or forgotten between two answers, parts of both can lack a vote. */
export const cutByPosition: CutVotes = (votes, _from, size) =>
  Array.from({ length: Math.ceil(votes.length / size) }, (_, part) => votes.slice(part * size, (part + 1) * size));
