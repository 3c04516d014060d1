import type { Grudge, Rng } from '#interfaces';
import { grudgeEnds, grudgeText, without } from '../grudge.ts';
import { drawVictims, type LinkTarget, printTarget, type Target } from '../target.ts';
import type { FaultType, OnNodes } from './fault-type.ts';
import { aimedGrudge } from './partition.ts';
import { type TargetCard, targetDeck, targetsOf, variantsOf } from './target-deck.ts';

const variants = ['hold', 'hold-one', 'overtake', 'reset'] as const;

/** `lose` lets all later data pass, so it is of use only at a chosen moment. */
const namedVariants = ['lose'] as const;

/** `seed`: for the choices that the simulator makes during the fault. */
type Trouble = Readonly<{
  kind: 'connection';
  variant: (typeof variants | typeof namedVariants)[number];
  seed: number;
}>;
/** `links`: for each receiving node, the senders whose data is affected. */
type OnLinks = Trouble & Readonly<{ links: Grudge }>;
/** `peer`: the place of the only other node among the followers; null: all take part. */
type OnLeader = Trouble & Readonly<{ on: 'leader'; side: 'isolate' | 'deaf' | 'mute'; peer: number | null }>;
type Plan = OnNodes<OnLinks> | OnLeader;

/** Holds or resets TCP connections between nodes. */
export const connection: FaultType<OnLinks, OnLeader> = {
  meaning: {
    hold: 'All TCP data on some links waits. It arrives at the heal, even if its sender has restarted.',
    'hold-one': 'Only the first connection that sends on a link is held.',
    overtake: 'One connection is held, and its sender sees it break. So new data overtakes the old.',
    reset: 'Connections break at random, just before or just after data arrives.',
    lose: 'The next data on a link is lost, and its connection is reset.',
  },
  variants,
  namedVariants,
  needs: ['supervision', 'bad-links'],
  hits: 'links',
  traits: { isDense: true, isRepeatable: true, skipsReadBack: true, excludedWith: 'link', trigger: 'link' },
  deck: (entry, cluster, rng) => {
    const { nodes } = cluster;
    if (nodes.length < 2) return null;
    const targets =
      entry.target?.kind === 'link' ? [entry.target] : targetsOf(entry, ['one', 'leader', 'minority'], cluster);
    const [widest] = targetsOf(entry, ['all'], cluster);
    const offered = entry.variants === null ? variants : [...variants, ...namedVariants];
    const cards = variantsOf(entry, offered).flatMap((variant) =>
      targets.map(
        (aim): TargetCard<Plan> => ({
          target: aim,
          // In an overlap, the other fault may silence the chosen links.
          draw: (random, isOverlap) => drawn(variant, isOverlap ? (widest ?? aim) : aim, nodes, random),
        }),
      ),
    );
    return targetDeck(cards, cluster, rng);
  },
  onLeader: ({ kind, variant, seed, side, peer }, leader, nodes) => {
    const followers = without(nodes, [leader]).filter((_, place) => peer === null || place === peer);
    return { kind, variant, seed, links: aimedGrudge(side, [leader, ...followers], [leader]) };
  },
  describe: ({ variant, links }) => ({
    text: `connection ${variant}`,
    targets: grudgeText(links),
    lanes: [{ nodes: Object.keys(links), words: `connections: ${variant}` }],
    lines: [{ nodes: grudgeEnds(links), words: `connections (${variant})` }],
  }),
  effect: () => ({ isUnsteady: true }),
};

function drawn(variant: Trouble['variant'], aim: Target | LinkTarget, nodes: readonly string[], rng: Rng): Plan {
  const trouble: Trouble = { kind: 'connection', variant, seed: rng.int(0, 2 ** 30) };
  const onLinks = (links: Grudge): Plan => ({ on: 'nodes', target: printTarget(aim), fault: { ...trouble, links } });
  if (aim.kind === 'link') return onLinks(aim.links);
  const side = rng.pick<OnLeader['side']>(['isolate', 'deaf', 'mute']);
  const victims = drawVictims(aim, nodes, rng);
  if (victims !== 'leader') return onLinks(aimedGrudge(side, nodes, victims));
  // Only the links of a leader are sure to carry data, so only those are hit singly.
  return { ...trouble, on: 'leader', side, peer: rng.fraction() < 1 / 2 ? rng.int(0, nodes.length - 2) : null };
}
