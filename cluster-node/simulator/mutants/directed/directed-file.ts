import { mutants } from '#cluster-node';
import { invariant } from '#foundation';

/** The file name of a mutant's directed scenario in `testdata/directed`. */
export function directedFile(mutant: string): string {
  const found = mutants.get(mutant);
  invariant(found !== undefined, 'the mutant exists', { mutant });
  return `${String(found.number).padStart(2, '0')}-${mutant}.json`;
}
