import { faultTraits, kindOfWord, namedFaults } from '../fault-kinds.ts';
import type { FaultSort } from '../faults/fault-traits.ts';
import { policy } from '../policy.ts';

const { weights, mixedFactor } = policy.pairs;

const sortsOfFamilies = new Map(namedFaults.map(({ word, kind }) => [familyOf(word), faultTraits(kind).sort]));

/** As the first step of a pair, it stands for a follower that is away and has missed some writes. */
export const laggingFamily = 'lagging';

/** The family of a fault or an action, by its name in `--nemesis`. */
export function familyOf(name: string): string {
  const kind = kindOfWord(name);
  return kind === null ? name : (faultTraits(kind).family ?? name);
}

export function sortOfFamily(family: string): FaultSort {
  return sortsOfFamilies.get(family) ?? 'changing';
}

/** Whether the run has actions or changes of members. Faults of connections are the only `changing` ones that every system has. */
export function hasActions(among: readonly string[]): boolean {
  return among.some((family) => sortOfFamily(family) === 'changing' && family !== 'connection');
}

export function isRemoving(family: string): boolean {
  return sortOfFamily(family) === 'removing';
}

/** How often a family is drawn, compared with the others. */
export function weightOfFamily(family: string): number {
  return sortOfFamily(family) === 'slowing'
    ? weights.slowing
    : family === 'partition'
      ? weights.partition
      : weights.other;
}

/** The same for a pair. */
export function weightOfPair(first: string, second: string): number {
  const sorts = [first, second].map(sortOfFamily);
  return (
    weightOfFamily(first) *
    weightOfFamily(second) *
    (sorts.includes('removing') && sorts.includes('changing') ? mixedFactor : 1)
  );
}
