import { paxosRules } from '#cluster-node';
import type { QuorumSystem } from '#quorums';
import { mixture } from './mixture.ts';
import { revisionC } from './revision-c.ts';
import { byAllocator, roundsByAllocator } from './rounds-by-allocator.ts';
import { byOwner } from './rounds-by-owner.ts';
import { byRecovery, roundsByRecovery } from './rounds-by-recovery.ts';
import { byValue, roundsByValue } from './rounds-by-value.ts';
import { byVote, roundsByVote } from './rounds-by-vote.ts';
import { selectionByQuorums } from './selection-by-quorums.ts';
import type { Setting, Variant, VariantMutant, VariantRules } from './variant.ts';

export const variants: readonly Variant[] = [
  revisionC,
  selectionByQuorums,
  roundsByVote,
  roundsByAllocator,
  roundsByValue,
  roundsByRecovery,
  mixture,
];

/** What to explore. `mutant`: null for the correct variant. */
export type VariantScope = Readonly<{
  variant: Variant;
  mutant: VariantMutant | null;
  system: QuorumSystem;
  plan: Setting['plan'];
}>;

export function rulesOf({ variant, mutant }: VariantScope): VariantRules {
  return {
    decide: paxosRules.decide,
    owner: byOwner,
    vote: byVote,
    allocator: byAllocator,
    value: byValue,
    recovery: byRecovery,
    ...variant.rules,
    ...mutant?.rules,
  };
}
