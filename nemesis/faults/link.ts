import type { Grudge, LinkTrouble, Rng } from '#interfaces';
import { grudgeEnds, grudgeText } from '../grudge.ts';
import { drawVictims, type LinkTarget, printTarget, type Target } from '../target.ts';
import type { FaultType, OnNodes } from './fault-type.ts';
import { aimedGrudge } from './partition.ts';
import { type TargetCard, targetDeck, targetsOf, variantsOf } from './target-deck.ts';

/** `links`: for each receiving node, the senders whose messages are affected. */
type BadLinks = Readonly<{ kind: 'link'; variant: string; links: Grudge; trouble: LinkTrouble }>;
/** `links`: all links of the leader, or those in one direction. */
type OnLeader = Readonly<{ on: 'leader'; kind: 'link'; variant: string; trouble: LinkTrouble; links: LinkSide }>;
type LinkSide = 'isolate' | 'deaf' | 'mute';
type Plan = OnNodes<BadLinks> | OnLeader;

const draws = {
  /** Much longer than a local network takes, and sometimes longer than an election timeout. */
  delay: (rng: Rng): LinkTrouble => {
    const delayMs = logarithmic(rng, 10, 400);
    return { delayMs, jitterMs: Math.round(delayMs / 2) };
  },
  loss: (rng: Rng, percent = rng.int(5, 60)): LinkTrouble => ({ lost: percent / 100 }),
  duplicate: (rng: Rng, percent = rng.int(10, 80)): LinkTrouble => ({ repeated: percent / 100 }),
  reorder: (rng: Rng, percent = rng.int(10, 80)): LinkTrouble => ({ reordered: percent / 100 }),
  slow: (rng: Rng): LinkTrouble => ({ bytesPerSecond: logarithmic(rng, 5_000, 100_000) }),
  flap: (rng: Rng): LinkTrouble => ({ flapMs: logarithmic(rng, 50, 700) }),
} as const;

type Variant = keyof typeof draws;

const variants = Object.keys(draws).filter((word): word is Variant => word in draws);

/** Delays, loses, repeats or reorders messages between nodes. */
export const link: FaultType<BadLinks, OnLeader> = {
  meaning: {
    delay: 'Packets between nodes arrive late.',
    loss: 'Some packets are lost.',
    duplicate: 'Some packets arrive twice.',
    reorder: 'Some packets arrive out of order.',
    slow: 'The link carries few bytes a second.',
    flap: 'The link goes down and up again and again.',
  },
  variants,
  // A link that loses everything is a partition.
  percentsMax: { loss: 99, duplicate: 100, reorder: 100 },
  needs: ['bad-links'],
  hits: 'links',
  traits: { isDense: true, sort: 'slowing', isRepeatable: true, skipsReadBack: true },
  deck: (entry, cluster, rng) => {
    const { nodes } = cluster;
    if (nodes.length < 2) return null;
    const targets =
      entry.target?.kind === 'link' ? [entry.target] : targetsOf(entry, ['one', 'leader', 'minority', 'all'], cluster);
    const [widest] = targetsOf(entry, ['all'], cluster);
    const cards = variantsOf(entry, variants).flatMap((variant) =>
      targets.map(
        (aim): TargetCard<Plan> => ({
          target: aim,
          // Bad links have no effect if they are cut or their nodes are dead. So in an overlap, all links are bad.
          draw: (random, isOverlap) => drawn(variant, entry.percent, isOverlap ? (widest ?? aim) : aim, nodes, random),
        }),
      ),
    );
    return targetDeck(cards, cluster, rng);
  },
  onLeader: ({ kind, variant, trouble, links }, leader, nodes) => ({
    kind,
    variant,
    links: aimedGrudge(links, nodes, [leader]),
    trouble,
  }),
  describe: ({ variant, links, trouble }) => ({
    text: `link ${variant}`,
    targets: `${grudgeText(links)}, ${troubleText(trouble)}`,
    lanes: [{ nodes: Object.keys(links), words: `bad links: ${variant}` }],
    lines: [{ nodes: grudgeEnds(links), words: `bad links (${variant})` }],
  }),
  effect: () => ({ isUnsteady: true }),
};

function drawn(
  variant: Variant,
  percent: number | undefined,
  aim: Target | LinkTarget,
  nodes: readonly string[],
  rng: Rng,
): Plan {
  const kind = 'link';
  const trouble = draws[variant](rng, percent);
  const onLinks = (links: Grudge): Plan => ({
    on: 'nodes',
    target: printTarget(aim),
    fault: { kind, variant, links, trouble },
  });
  if (aim.kind === 'link') return onLinks(aim.links);
  const side = rng.pick<LinkSide>(['isolate', 'isolate', 'deaf', 'mute']);
  const victims = drawVictims(aim, nodes, rng);
  if (victims === 'leader') return { on: 'leader', kind, variant, trouble, links: side };
  return onLinks(aimedGrudge(side, nodes, victims));
}

/** For example `120 to 180 ms late` or `30 % lost`. */
function troubleText(trouble: LinkTrouble): string {
  const { delayMs = 0, jitterMs = 0, lost, repeated, reordered, bytesPerSecond, flapMs } = trouble;
  const percent = (fraction: number, what: string): string => `${Number((fraction * 100).toFixed(4))} % ${what}`;
  return [
    ...(delayMs > 0 ? [`${delayMs} to ${delayMs + jitterMs} ms late`] : []),
    ...(lost === undefined ? [] : [percent(lost, 'lost')]),
    ...(repeated === undefined ? [] : [percent(repeated, 'repeated')]),
    ...(reordered === undefined ? [] : [percent(reordered, 'reordered')]),
    ...(bytesPerSecond === undefined ? [] : [`${bytesPerSecond} bytes/s`]),
    ...(flapMs === undefined ? [] : [`flapping every ${flapMs} ms`]),
  ].join(', ');
}

/** Draws from a logarithmic scale, so that small values are as likely as large ones. */
export function logarithmic(rng: Rng, min: number, max: number): number {
  return Math.round(min * (max / min) ** rng.fraction());
}
