import type { Rng } from '#interfaces';
import { nodeCard, type TypeOn } from './node-fault.ts';
import { targetDeck, targetsOf, variantsOf } from './target-deck.ts';

const variants = ['sync', 'calls', 'code'] as const;

/** `seed`: for the choices that the simulator makes during the fault. */
type Trouble = Readonly<{ kind: 'stall'; variant: (typeof variants)[number]; seed: number }>;

/** Stalls single threads of nodes, while their other threads run. */
export const stall: TypeOn<Trouble> = {
  meaning: {
    sync: 'One sync of a file, or every sync, waits until the heal. Other threads go on.',
    calls: 'Threads wait for up to 40 ms at random system calls.',
    code: 'Threads wait at locks, atomic instructions and accesses to memory. In a script or with one thread, it acts as `calls`.',
  },
  variants,
  needs: ['supervision'],
  hits: 'nodes',
  traits: {
    isDense: true,
    sort: 'slowing',
    trigger: 'network',
    isRepeatable: true,
    skipsReadBack: true,
    excludedWith: 'pause',
    noun: 'stalled threads',
  },
  risk: (variant) => (variant === 'sync' ? 'memory' : null), // so `hunt` draws it only for a system that has something to sync
  deck: (entry, cluster, rng) => {
    const how = { nodes: cluster.nodes, isOrdered: false, isNamed: entry.target !== null };
    const cards = variantsOf(entry, variants).flatMap((variant) =>
      targetsOf(entry, variant === 'sync' ? ['one', 'leader', 'minority'] : ['leader', 'all'], cluster, variant).map(
        (aim) => ({
          target: aim,
          draw: (random: Rng, hasBadLinks: boolean) =>
            nodeCard<Trouble>({ kind: 'stall', variant, seed: random.int(0, 2 ** 30) }, aim, how).draw(
              random,
              hasBadLinks,
            ),
        }),
      ),
    );
    return targetDeck(cards, cluster, rng);
  },
  onLeader: ({ kind, variant, seed }, leader) => ({ kind, variant, seed, nodes: [leader] }),
  describe: ({ variant, nodes }) => ({
    text: `stall ${variant} ${nodes.join(', ')}`,
    targets: nodes.join(' '),
    lanes: [{ nodes, words: `stall: ${variant}` }],
    lines: nodes.map((node) => ({ nodes: [node], words: `stall: ${variant}` })),
  }),
  effect: () => ({ isUnsteady: true }),
};
