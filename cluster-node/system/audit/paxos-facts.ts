import type { VoteFacts } from '#definitions';
import type { QuorumSystem } from '#quorums';
import type { ProtocolCounts } from '../protocol-counts.ts';
import type { TightFacts } from './tight-facts.ts';

/** Facts from the files of built-in nodes, in addition to the clients' history. Part of the facts in `results.json`. */
export type PaxosFacts = Readonly<{
  setting: QuorumSystem;
  /** Why the journal of a node could not be used. */
  journalProblems: readonly Readonly<{ node: string; problem: string }>[];
  protocol: ProtocolCounts;
  tight: TightFacts;
  /** How often the quorums were changed, and the number of instances that were decided with quorums other than `setting`. */
  quorumChanges: Readonly<{ count: number; decided: number }>;
}> &
  /** Absent: the votes cannot be judged. */
  Partial<VoteFacts>;
