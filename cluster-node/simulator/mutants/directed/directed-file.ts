import { mutantNamed } from '#cluster-node';

/** The file name of a mutant's directed scenario in `testdata/directed`. */
export function directedFile(mutant: string): string {
  const found = mutantNamed(mutant);
  return `${String(found.number).padStart(2, '0')}-${mutant}.json`;
}
