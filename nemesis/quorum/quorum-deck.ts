import { invariant } from '#foundation';
import type { Rng } from '#interfaces';
import { Deck } from '../deck.ts';
import type { NamedQuorums } from './named-quorums.ts';
import type { NodeTraits } from './quorum-moment.ts';
import { quorumStages } from './quorum-stages.ts';
import { crashChoices, type QuorumChoice, type QuorumVariant } from './quorum-variant.ts';

/**
 * Deals faults along quorums. Every second one is tight, because tight faults test the quorum setting itself. The kinds
 * of crashes alternate. null: these quorums allow none of `variants`.
 */
export function quorumDeck(
  variants: readonly QuorumVariant[],
  quorums: NamedQuorums | null,
  rng: Rng,
  traits: NodeTraits = {},
): Pick<Deck<QuorumChoice>, 'deal'> | null {
  if (quorums === null) return null;
  const cards = new Map(
    variants
      .map(
        (variant) =>
          [variant, choicesOf(variant, traits).filter((choice) => isPossible(choice, quorums, traits))] as const,
      )
      .filter(([, choices]) => choices.length > 0)
      .map(([variant, choices]) => [variant, new Deck(choices, rng.fork(variant))]),
  );
  const possible = [...cards.keys()];
  const decks = [possible.filter(isTight), possible.filter((variant) => !isTight(variant))]
    .filter((some) => some.length > 0)
    .map((some, place) => new Deck(some, rng.fork(`variants-${place}`)));
  if (decks.length === 0) return null;
  let dealtCount = 0;
  return {
    deal: () => {
      const variant = decks[dealtCount % decks.length]?.deal();
      const choice = variant === undefined ? undefined : cards.get(variant)?.deal();
      invariant(choice !== undefined, 'a variant that is dealt has cards', { variant });
      dealtCount += 1;
      return choice;
    },
  };
}

function isTight(variant: QuorumVariant): boolean {
  return variant === 'tight-classic' || variant === 'tight-fast';
}

function choicesOf(variant: QuorumVariant, { isLeaderless = false }: NodeTraits): readonly QuorumChoice[] {
  if (variant === 'crash') return crashChoices.filter((choice) => !(isLeaderless && choice.withLeader));
  if (variant !== 'contested-classic' && variant !== 'contested-fast') return [{ variant }];
  return [
    { variant, picker: 'older' },
    { variant, picker: 'newer' },
  ];
}

/**
 * With symmetric quorums the choice is possible for every leader. With others it may turn out impossible at injection.
 */
function isPossible(choice: QuorumChoice, quorums: NamedQuorums, traits: NodeTraits): boolean {
  return quorums.frontNodes.some(
    (leader) => quorumStages(choice, quorums, { leader, order: quorums.nodes, ...traits }) !== null,
  );
}
