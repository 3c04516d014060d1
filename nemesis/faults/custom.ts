import { nodeCard, type TypeOn } from './node-fault.ts';
import { targetDeck, targetsOf } from './target-deck.ts';

/** The custom faults of a system definition. `--nemesis` knows each by its own name; stored files call their kind `own`. */
export const custom: TypeOn<Readonly<{ kind: 'own'; name: string }>> = {
  word: null,
  meaning: 'The functions of your module inject and heal it.',
  variants: [],
  needs: ['shell'],
  hits: 'nodes',
  traits: {},
  deck: (entry, cluster, rng) => {
    const trouble = { kind: 'own', name: entry.name } as const;
    const how = { nodes: cluster.nodes, isOrdered: false, isNamed: entry.target !== null };
    // The effect of a custom fault on several nodes at the same time is unknown.
    const cards = targetsOf(entry, ['one'], cluster).map((aim) => nodeCard(trouble, aim, how));
    return targetDeck(cards, cluster, rng);
  },
  onLeader: ({ kind, name }, leader) => ({ kind, name, nodes: [leader] }),
  describe: ({ name, nodes }) => ({
    text: `${name} ${nodes.join(', ')}`,
    targets: nodes.join(' '),
    lanes: [{ nodes, words: name }],
    lines: [],
  }),
  effect: ({ nodes }) => ({ down: nodes }),
};
