/**
 * Protocols that are broken on purpose, to show that the checks convict them.
 *
 * Entry point: the list of mutants below.
 *
 * Invariant: a mutant replaces one rule of the protocol, and nothing else.
 */

import { invariant } from '#foundation';
import { acceptorMutants } from './acceptor-mutants.ts';
import { coordinatorMutants } from './coordinator-mutants.ts';
import { diskMutants } from './disk-mutants.ts';
import { learnerMutants } from './learner-mutants.ts';
import type { Mutant } from './mutant.ts';
import { pickingMutants } from './picking-mutants.ts';
import { quorumMutants } from './quorum-mutants.ts';
import { readMutants } from './read-mutants.ts';
import { uncoordinatedMutants } from './uncoordinated-mutants.ts';

export { type Bug, bugs } from './bugs.ts';
export type { Mutant } from './mutant.ts';

const list: readonly Mutant[] = [
  ...acceptorMutants,
  ...diskMutants,
  ...pickingMutants,
  ...quorumMutants,
  ...coordinatorMutants,
  ...learnerMutants,
  ...readMutants,
  ...uncoordinatedMutants,
];

/** Every mutant by name, in the order of the bugs. */
export const mutants: ReadonlyMap<string, Mutant> = new Map(
  [...list].sort((one, other) => one.number - other.number).map((mutant) => [mutant.name, mutant]),
);

export function mutantNamed(name: string): Mutant {
  const mutant = mutants.get(name);
  invariant(mutant !== undefined, 'the mutant exists', { name });
  return mutant;
}
