import type { Rng } from '#interfaces';
import { Deck } from '../deck.ts';
import { exposedNodes, usualVictims } from '../exposed-nodes.ts';
import { leaderNodes } from '../roles.ts';
import { isWord, type LinkTarget, namedNodes, type Target, type TargetWord, target } from '../target.ts';
import { changesMembers } from './changes-members.ts';
import type { ClusterShape, FaultCard, FaultDeck, FaultEntry } from './fault-type.ts';

/** `rank`: the deck begins with a card of the highest rank (default 0). */
export type TargetCard<Plan> = FaultCard<Plan> & Readonly<{ target: Target | LinkTarget | null; rank?: number }>;

/** A deck of `cards`, without those on the leader if the nodes report none. Null: no card is left. */
export function targetDeck<Plan>(
  cards: readonly TargetCard<Plan>[],
  { hasLeader }: ClusterShape,
  rng: Rng,
): FaultDeck<Plan> | null {
  const possible = cards.filter((card) => hasLeader || !isWord(card.target, 'leader')).map(withRole);
  if (possible.length === 0) return null;
  const best = Math.max(...possible.map(({ rank = 0 }) => rank));
  const openers = possible.filter(({ rank = 0 }) => rank === best);
  return new Deck(possible, rng, openers);
}

/** A plan on the leader of a role keeps the name of that role. */
function withRole<Plan>(card: TargetCard<Plan>): TargetCard<Plan> {
  const role = card.target?.kind === 'word' && card.target.word === 'leader' ? card.target.role : undefined;
  return role === undefined ? card : { ...card, draw: (...args) => ({ ...card.draw(...args), role }) };
}

/** The target that the entry names, else the `usual` ones. Each stands only for nodes that are exposed to the variant. */
export function targetsOf(
  entry: FaultEntry,
  usual: readonly TargetWord[],
  cluster: ClusterShape,
  variant = '',
): readonly Target[] {
  if (entry.target?.kind === 'link') return [];
  const targets = entry.target === null ? usual.map(target) : [entry.target];
  const exposed = exposedNodes(cluster, { ...entry, variant });
  const among = usualVictims(cluster, { ...entry, variant });
  return targets.flatMap((aim): readonly Target[] => {
    const named = namedNodes(aim);
    if (named === null && aim.kind === 'word' && aim.word !== 'leader')
      return among.length === 0 ? [] : [{ ...aim, among }];
    const allowed = entry.target === null ? among : exposed;
    if ((named ?? leaderNodes(cluster)).every((node) => allowed.includes(node))) return [aim];
    return entry.target === null && changesMembers(entry) ? leadersAmong(allowed, cluster) : [];
  });
}

/** The targets `ROLE:leader` that stand only for these nodes. */
function leadersAmong(allowed: readonly string[], { roles }: ClusterShape): readonly Target[] {
  return roles
    .filter(({ nodes, hasLeader }) => hasLeader === true && nodes.every((node) => allowed.includes(node)))
    .map(({ name, nodes }) => ({ kind: 'word', word: 'leader', among: nodes, role: name }));
}

/** The variants that the entry names, else the `usual` ones. */
export function variantsOf<Variant extends string>(
  { variants }: FaultEntry,
  all: readonly Variant[],
  usual: readonly Variant[] = all,
): readonly Variant[] {
  return variants === null ? usual : all.filter((variant) => variants.includes(variant));
}
