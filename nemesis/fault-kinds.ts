import type { FaultKind } from '#ports';
import { clockVariants } from './clock.ts';
import { linkVariants } from './link-trouble.ts';
import { troubleVariants } from './node-trouble.ts';
import { partitionVariants } from './partition.ts';
import { quorumVariants } from './quorum/quorum-variant.ts';

/** The variants that `--nemesis` accepts for each kind of fault; empty if a kind has none. */
export const faultVariants: Readonly<Record<FaultKind, readonly string[]>> = {
  partition: [...partitionVariants, 'one-way'],
  kill: troubleVariants('kill'),
  pause: troubleVariants('pause'),
  restart: troubleVariants('restart'),
  power: troubleVariants('power'),
  disk: troubleVariants('disk'),
  starve: troubleVariants('starve'),
  link: linkVariants,
  own: [],
  clock: clockVariants,
  quorum: quorumVariants,
  quorums: [],
  overlap: [],
};

/** All kinds of faults, in the order of the table. */
export const faultKinds: readonly FaultKind[] = Object.keys(faultVariants).filter(isFaultKind);

/** The kinds that a command line can name. Custom faults use their own names, and overlaps are written with `+`. */
export const faultWords: readonly FaultKind[] = faultKinds.filter((kind) => kind !== 'own' && kind !== 'overlap');

/** Narrows a word to a kind of fault. */
export function isFaultKind(word: string): word is FaultKind {
  return Object.hasOwn(faultVariants, word);
}
