import { mutantNamed } from '#cluster-node';
import type { VariantRules } from './variant.ts';

/** The wrong `decide` of a mutant of the node. */
export function decideOf(name: string): Pick<VariantRules, 'decide'> {
  const mutant = mutantNamed(name);
  return { decide: mutant.rules.decide };
}
