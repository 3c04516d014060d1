import type { Rng } from '#interfaces';
import { Deck } from '../deck.ts';
import { isWord, type LinkTarget, type Target, type TargetWord, target } from '../target.ts';
import type { ClusterShape, FaultCard, FaultDeck, FaultEntry } from './fault-type.ts';

/** `rank`: the deck begins with a card of the highest rank (default 0). */
export type TargetCard<Plan> = FaultCard<Plan> & Readonly<{ target: Target | LinkTarget | null; rank?: number }>;

/** A deck of `cards`, without those on the leader if the nodes report none. Null: no card is left. */
export function targetDeck<Plan>(
  cards: readonly TargetCard<Plan>[],
  { hasLeader }: ClusterShape,
  rng: Rng,
): FaultDeck<Plan> | null {
  const possible = cards.filter((card) => hasLeader || !isWord(card.target, 'leader'));
  if (possible.length === 0) return null;
  const best = Math.max(...possible.map(({ rank = 0 }) => rank));
  const openers = possible.filter(({ rank = 0 }) => rank === best);
  return new Deck(possible, rng, openers);
}

/** The target that the entry names, else the `usual` ones. */
export function targetsOf({ target: named }: FaultEntry, usual: readonly TargetWord[]): readonly Target[] {
  if (named === null) return usual.map(target);
  return named.kind === 'link' ? [] : [named];
}

/** The variants that the entry names, else the `usual` ones. */
export function variantsOf<Variant extends string>(
  { variants }: FaultEntry,
  all: readonly Variant[],
  usual: readonly Variant[] = all,
): readonly Variant[] {
  return variants === null ? usual : all.filter((variant) => variants.includes(variant));
}
