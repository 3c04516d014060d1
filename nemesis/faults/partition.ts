import { assertNever } from '#foundation';
import type { Grudge, Rng } from '#interfaces';
import { exposedNodes } from '../exposed-nodes.ts';
import {
  bothWays,
  bridge,
  cutClients,
  deafen,
  grudgeEnds,
  grudgeLinks,
  halves,
  isolate,
  majoritiesRing,
  mute,
  randomHalves,
} from '../grudge.ts';
import { partitionText } from '../partition-text.ts';
import { type CutPort, drawVictims, printTarget } from '../target.ts';
import type { ClusterShape, FaultEntry, FaultType, OnNodes } from './fault-type.ts';
import { type TargetCard, targetDeck, targetsOf, variantsOf } from './target-deck.ts';

type Partition = Readonly<{ kind: 'partition'; variant: string; grudge: Grudge; port?: CutPort }>;
type OnLeader = Readonly<{ on: 'leader'; kind: 'partition'; variant: AimedVariant }>;

const variants = ['isolate', 'halves', 'random-halves', 'ring', 'bridge', 'deaf', 'mute', 'clients'] as const;
type Variant = (typeof variants)[number];

/** Partition shapes that take a target. */
type AimedVariant = 'isolate' | 'deaf' | 'mute' | 'clients';

const nodesMin: Readonly<Record<Variant, number>> = {
  isolate: 2,
  halves: 3,
  'random-halves': 2,
  ring: 4,
  bridge: 3,
  deaf: 2,
  mute: 2,
  clients: 1,
};

/** Cuts links between nodes, or between nodes and clients. */
export const partition: FaultType<Partition, OnLeader> = {
  meaning: {
    isolate: 'The target is cut off from the other nodes, in both directions.',
    deaf: 'The target can send to the other nodes, but receives nothing from them.',
    mute: 'The target receives from the other nodes, but they receive nothing from it.',
    clients: 'The clients cannot reach the target. The links between the nodes stay.',
    halves: 'The first nodes, which form the largest minority, are cut off from the majority.',
    'random-halves': 'The nodes form two random halves. With an even number, neither is a majority.',
    ring: 'Each of at least four nodes reaches a different majority.',
    bridge: 'Two halves cannot reach each other, but one node reaches both.',
  },
  variants,
  shorthands: { 'one-way': ['deaf', 'mute'] },
  needs: [],
  hits: 'links',
  traits: {
    isDense: true,
    sort: 'removing',
    trigger: 'network',
    uses: ['removal', 'absence', 'cut'],
    isRepeatable: true,
    skipsReadBack: true,
  },
  objection: (entry, nodeCount) => {
    const named = variantsOf(entry, variants, []);
    const needed = Math.max(0, ...named.map((variant) => nodesMin[variant]));
    if (nodeCount < needed) return `this partition needs at least ${needed} nodes, but there are ${nodeCount}`;
    if (entry.target?.kind === 'link' && named.includes('clients'))
      return 'name the nodes that lose their clients, not a link';
    if (entry.target === null || named.every(isAimed)) return null;
    return `partition "${named.join()}" takes no target; leave out "@${entry.text.split('@')[1]}"`;
  },
  deck: (entry, cluster, rng) => {
    const usual = variants.filter((variant) =>
      entry.target?.kind === 'link' ? variant === 'deaf' : (cluster.partitions?.includes(variant) ?? true),
    );
    const fitting = variantsOf(entry, variants, usual).filter((variant) => nodesMin[variant] <= cluster.nodes.length);
    const cards = fitting.flatMap((variant) => cardsOf(variant, entry, cluster));
    return targetDeck(cards, cluster, rng);
  },
  onLeader: ({ kind, variant }, leader, nodes) => ({ kind, variant, grudge: aimedGrudge(variant, nodes, [leader]) }),
  describe: ({ variant, grudge, port }) => {
    const only = port === undefined ? '' : `, only ${portText(port.name)} of ${port.of.join(' ')}`;
    const links = grudgeLinks(grudge).map(({ from, to }) => `${from}→${to}`);
    return {
      text: `partition ${variant}`,
      targets: `${partitionText(grudge)}${only}`,
      lanes: Object.entries(grudge)
        .filter(([, senders]) => senders.length > 0)
        .map(([node, senders]) => ({ nodes: [node], words: `receives nothing from ${senders.join(', ')}${only}` })),
      lines: [{ nodes: grudgeEnds(grudge), words: `cut off: ${links.join(' ')}${only}` }],
    };
  },
  // Nobody knows what the nodes can still do through their other ports.
  effect: ({ grudge, port }) => (port === undefined ? { cut: grudge } : { isUnsteady: true }),
};

/** For example `port 5432`. The name `port` stands for the one that has no other. */
export function portText(name: string): string {
  return name === 'port' ? 'the main port' : `port ${name}`;
}

function cardsOf(
  variant: Variant,
  entry: FaultEntry,
  cluster: ClusterShape,
): readonly TargetCard<OnNodes<Partition> | OnLeader>[] {
  const { nodes, isolatesFirst } = cluster;
  const kind = 'partition';
  // A connected majority remains, and more than the links to clients are affected.
  const isMild = variant !== 'random-halves' && variant !== 'clients';
  const rank = isolatesFirst && variant === 'isolate' ? 2 : Number(isMild);
  const planned = (target: string | null, grudge: Grudge): OnNodes<Partition> => ({
    on: 'nodes',
    target,
    fault: { kind, variant, grudge },
  });
  if (!isAimed(variant)) {
    const exposed = exposedNodes(cluster, entry);
    return entry.target === null && exposed.length >= nodesMin[variant]
      ? [{ target: null, rank, draw: (rng) => planned(null, drawnGrudge(variant, exposed, rng)) }]
      : [];
  }
  if (entry.target?.kind === 'link') {
    const { target } = entry;
    const { links, isMutual, port } = target;
    // A dense run draws a variant too, but the target says the direction.
    const fault: Partition = {
      kind,
      variant: isMutual ? 'isolate' : variant === 'mute' ? 'mute' : 'deaf',
      grudge: isMutual ? bothWays(links, nodes) : links,
      ...(port !== undefined && { port }),
    };
    return [{ target, rank, draw: () => ({ on: 'nodes', target: printTarget(target), fault }) }];
  }
  return targetsOf(entry, ['one', 'minority', 'leader'], cluster, variant).map((target) => ({
    target,
    rank,
    draw: (rng) => {
      const victims = drawVictims(target, nodes, rng);
      if (victims === 'leader') return { on: 'leader', kind, variant };
      return planned(printTarget(target), aimedGrudge(variant, nodes, victims));
    },
  }));
}

function isAimed(variant: Variant): variant is AimedVariant {
  return variant === 'isolate' || variant === 'deaf' || variant === 'mute' || variant === 'clients';
}

/** The grudge for a shape applied to `victims`. */
export function aimedGrudge(variant: AimedVariant, nodes: readonly string[], victims: readonly string[]): Grudge {
  switch (variant) {
    case 'isolate':
      return isolate(nodes, victims);
    case 'deaf':
      return deafen(nodes, victims);
    case 'mute':
      return mute(nodes, victims);
    case 'clients':
      return cutClients(victims);
    default:
      return assertNever(variant);
  }
}

/** The grudge for a shape without a target, with random choices from `rng`. */
function drawnGrudge(variant: Exclude<Variant, AimedVariant>, nodes: readonly string[], rng: Rng): Grudge {
  switch (variant) {
    case 'halves':
      return halves(nodes);
    case 'random-halves':
      return randomHalves(nodes, rng);
    case 'ring':
      return majoritiesRing(nodes, rng);
    case 'bridge':
      return bridge(nodes, rng);
    default:
      return assertNever(variant);
  }
}
