import type { Capability } from '#interfaces';
import { drawVictims, isWord, printTarget, type Target, type TargetWord } from '../target.ts';
import type { FaultTraits } from './fault-traits.ts';
import type { FaultMeaning, FaultRisk, FaultType, OnNodes } from './fault-type.ts';
import { type TargetCard, targetDeck, targetsOf, variantsOf } from './target-deck.ts';

/** The type of a kind of fault that hits whole nodes. Its faults are `{ kind, variant, nodes }`, or `{ kind, nodes }` without variants. */
export type NodeFaultType<Kind extends string, Variant extends string = never> = TypeOn<
  [Variant] extends [never] ? Readonly<{ kind: Kind }> : Readonly<{ kind: Kind; variant: Variant }>
>;

/** `Trouble`: the fault without its nodes. */
export type TypeOn<Trouble> = FaultType<OnVictims<Trouble>, OnLeader<Trouble>>;
type OnVictims<Trouble> = Trouble & Readonly<{ nodes: readonly string[] }>;
type OnLeader<Trouble> = Trouble & Readonly<{ on: 'leader' }>;

export type NodeFaultOptions<Variant extends string> = Readonly<{
  meaning: FaultMeaning;
  /** Default: none. */
  variants?: readonly Variant[];
  /** Variants that are drawn only if `--nemesis` names them. */
  onlyByName?: readonly NoInfer<Variant>[];
  /** For a kind that is usually plain: the variants that an entry may name, each with what it needs (default: none). */
  variantNeeds?: Readonly<Record<Variant, Capability>>;
  /** The targets to draw from if `--nemesis` names none (default: all target words). */
  targets?: (variant: Variant) => readonly TargetWord[];
  /** Whether the nodes are hit in a random order (default: false). */
  isOrdered?: boolean;
  needs?: readonly Capability[];
  traits: FaultTraits;
  /** As in `FaultSource` (default: none, so `hunt` draws the fault for every system). */
  risk?: (variant: Variant) => FaultRisk | null;
  /** `down`: the nodes do nothing, and the others must make progress if they are a quorum. `unsteady`: no progress is demanded. */
  effect: 'down' | 'unsteady';
  /** The state of a node on the timeline (default: `KIND: VARIANT`). */
  state?: string;
  /** The note on a node in diagrams (default: none, because diagrams show crashes and starts). */
  note?: (variant: Variant) => string;
}>;

/** Makes a kind of fault that hits whole nodes. */
export function nodeFault<Kind extends string, Variant extends string = never>(
  kind: Kind,
  options: NodeFaultOptions<Variant>,
): NodeFaultType<Kind, Variant>;
export function nodeFault(
  kind: string,
  options: NodeFaultOptions<string>,
): TypeOn<Readonly<{ kind: string; variant?: string }>> {
  const { variants = [], onlyByName = [], needs = [], isOrdered = false, effect, state, note, risk } = options;
  const { targets = () => ['one', 'minority', 'leader', 'majority', 'all'] } = options;
  const { variantNeeds = {} } = options;
  const namedVariants = Object.keys(variantNeeds);
  const usual = variants.filter((variant) => !onlyByName.includes(variant));
  return {
    meaning: options.meaning,
    variants,
    namedVariants,
    variantNeeds,
    needs,
    hits: 'nodes',
    traits: options.traits,
    ...(risk !== undefined && { risk }),
    deck: (entry, cluster, rng) => {
      const cards = variantsOf(entry, [...variants, ...namedVariants], variants.length === 0 ? [''] : usual).flatMap(
        (variant) => {
          const trouble = { kind, ...(variant !== '' && { variant }) };
          const how = { nodes: cluster.nodes, isOrdered, isNamed: entry.target !== null };
          return targetsOf(entry, targets(variant), cluster, variant).map((aim) => nodeCard(trouble, aim, how));
        },
      );
      return targetDeck(cards, cluster, rng);
    },
    onLeader: ({ on: _on, ...trouble }, leader) => ({ ...trouble, nodes: [leader] }),
    describe: ({ variant = '', nodes }) => {
      const name = variant === '' ? [kind] : [kind, variant];
      return {
        text: [...name, nodes.join(', ')].join(' '),
        targets: nodes.join(' '),
        lanes: [{ nodes, words: state ?? name.join(': ') }],
        lines: note === undefined ? [] : nodes.map((node) => ({ nodes: [node], words: note(variant) })),
      };
    },
    effect: ({ nodes }) => (effect === 'down' ? { down: nodes } : { isUnsteady: true }),
  };
}

/** The card of `trouble` on the nodes of `aim`. Cards that leave a majority come first. `isNamed`: the user chose the target. */
export function nodeCard<Trouble extends object>(
  trouble: Trouble,
  aim: Target,
  { nodes, isOrdered, isNamed }: Readonly<{ nodes: readonly string[]; isOrdered: boolean; isNamed: boolean }>,
): TargetCard<OnNodes<OnVictims<Trouble>> | OnLeader<Trouble>> {
  const leavesMajority = !isWord(aim, 'majority', 'all');
  return {
    target: aim,
    rank: leavesMajority ? 1 : 0,
    draw: (rng, hasBadLinks) => {
      // Bad links have no effect between dead nodes.
      const hit: Target =
        hasBadLinks && !isNamed && !leavesMajority && aim.kind === 'word' ? { ...aim, word: 'minority' } : aim;
      const victims = drawVictims(hit, nodes, rng);
      if (victims === 'leader') return { on: 'leader', ...trouble };
      const fault = { ...trouble, nodes: isOrdered ? rng.shuffled(victims) : victims };
      return { on: 'nodes', target: printTarget(hit), fault };
    },
  };
}
