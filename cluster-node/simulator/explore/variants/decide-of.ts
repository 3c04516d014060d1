import { mutants } from '#cluster-node';
import { invariant } from '#foundation';
import type { VariantRules } from './variant.ts';

/** The wrong `decide` of a mutant of the node. */
export function decideOf(name: string): Pick<VariantRules, 'decide'> {
  const mutant = mutants.get(name);
  invariant(mutant !== undefined, 'the mutant exists', { name });
  return { decide: mutant.rules.decide };
}
