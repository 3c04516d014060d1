import { invariant } from '#foundation';
import type { BasicFault, ChangeProcedure, ChangeWay, QuorumsFault, Rng } from '#interfaces';
import {
  type CardinalitySystem,
  nodeNames,
  type QuorumSystem,
  safeSettings,
  systemText,
  usesFastRounds,
} from '#quorums';
import { Deck } from '../deck.ts';
import { isolate } from '../grudge.ts';
import { drawVictims, target } from '../target.ts';

/** A quorum change for a running cluster. `during`: the kind of fault at the start of each change, and how many nodes it hits. */
export type QuorumsChoice = Readonly<{
  kind: 'quorums';
  from: QuorumSystem;
  to: QuorumSystem;
  during: Disturbance | null;
}>;

/** The one change that a run makes. `way` absent: nobody has named it, so it is only a fault, and is not measured. */
export type ChangeTarget = Readonly<{
  to: QuorumSystem;
  procedure: ChangeProcedure;
  way?: Omit<ChangeWay, 'hasLeader'>;
}>;

type Disturbance = Readonly<{ kind: BasicFault['kind']; target: 'one' | 'minority' }>;

/**
 * Deals changes of the quorums `from`. If the run has other kinds of faults as well, most changes begin under one of them. Null: there
 * are no other safe quorums.
 */
export function quorumChangeDeck(
  from: QuorumSystem,
  kinds: readonly string[],
  rng: Rng,
  others: readonly QuorumSystem[] = otherQuorums(from),
): Readonly<{ deal: () => QuorumsChoice }> | null {
  if (others.length === 0) return null;
  const disturbances = disturbanceKinds
    .filter((kind) => kinds.includes(kind))
    .flatMap((kind) => (['one', 'minority'] as const).map((size): Disturbance => ({ kind, target: size })));
  const systems = new Deck(others, rng.fork('systems'));
  const during = new Deck<Disturbance | null>([null, ...disturbances], rng.fork('during'));
  return { deal: () => ({ kind: 'quorums', from, to: systems.deal(), during: during.deal() }) };
}

const disturbanceKinds: readonly BasicFault['kind'][] = ['partition', 'kill', 'pause'];

/**
 * All other safe quorum sizes for the same nodes. They have fast rounds if `system` does. If possible, a single crash stops
 * no path.
 */
export function otherQuorums(
  system: QuorumSystem,
  fits: (other: CardinalitySystem) => boolean = () => true,
): readonly CardinalitySystem[] {
  const nodes = nodeNames(system).length;
  const isFast = usesFastRounds(system);
  const settings = safeSettings(nodes)
    .filter(({ fast }) => isFast || fast === nodes)
    .map((setting): CardinalitySystem => ({ kind: 'cardinality', ...setting, fast: isFast ? setting.fast : null }))
    .filter((other) => systemText(other) !== systemText(system) && fits(other));
  const lasting = settings.filter(({ phase1, classic, fast }) => Math.max(phase1, classic, fast ?? 0) < nodes);
  return lasting.length > 0 ? lasting : settings;
}

/** Draws the target nodes of the fault at the start of the change, among those that stay. `later`: the nodes after it. */
export function drawQuorumsFault(
  { from, to, during }: QuorumsChoice,
  nodes: readonly string[],
  rng: Rng,
  later: readonly string[] = nodes,
): QuorumsFault {
  const among = { staying: nodes.filter((node) => later.includes(node)), all: [...new Set([...nodes, ...later])] };
  return {
    kind: 'quorums',
    text: systemText(to),
    from,
    to,
    during: during === null ? null : drawDisturbance(during, among, rng),
  };
}

function drawDisturbance(
  { kind, target: size }: Disturbance,
  { staying, all }: Readonly<Record<'staying' | 'all', readonly string[]>>,
  rng: Rng,
): BasicFault {
  const victims = drawVictims(target(size), staying, rng);
  invariant(victims !== 'leader', 'these targets are drawn', { size });
  return kind === 'partition' ? { kind, variant: 'isolate', grudge: isolate(all, victims) } : { kind, nodes: victims };
}
