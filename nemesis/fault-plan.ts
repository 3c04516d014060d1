import { assertNever, invariant } from '#foundation';
import type {
  ClockSkew,
  Fault,
  FaultKind,
  Grudge,
  LinkTrouble,
  NodeTrouble,
  OverlapFault,
  QuorumFault,
  Rng,
} from '#ports';
import { type ClockVariant, clockFault, drawClockSkew } from './clock.ts';
import { drawLinkTrouble, type LinkVariant } from './link-trouble.ts';
import { type AimedVariant, aimedGrudge, drawnGrudge, isAimed, type PartitionVariant } from './partition.ts';
import type { NamedQuorums } from './quorum/named-quorums.ts';
import { drawQuorumsFault, type QuorumsChoice } from './quorum/quorum-change.ts';
import { quorumStages } from './quorum/quorum-stages.ts';
import type { QuorumChoice } from './quorum/quorum-variant.ts';
import { drawVictims, type LinkTarget, printTarget, type Target } from './target.ts';

/** A kind of fault with its shape and target, before any random choice. */
export type FaultChoice =
  | SingleChoice
  | Readonly<{ kind: 'quorum'; choice: QuorumChoice }>
  | QuorumsChoice
  | Readonly<{ kind: 'overlap'; choices: readonly SingleChoice[] }>;

/** A choice that can overlap with others. */
export type SingleChoice =
  | Readonly<{ kind: 'partition'; variant: PartitionVariant; target: Target | null }>
  | Readonly<{ kind: 'clock'; variant: ClockVariant; target: Target }>
  | Readonly<{ kind: 'link'; variant: LinkVariant; target: Target | LinkTarget }>
  | Readonly<{ kind: 'nodes'; trouble: NodeTrouble; target: Target }>
  | Readonly<{ kind: 'own'; name: string; target: Target }>;

/**
 * A fault with all random choices that can be made in advance. Faults on the leader and along quorums get their nodes
 * at injection. Plain data: it is printed, stored and replayed.
 */
export type FaultPlan =
  | SinglePlan
  /** `order`: the order in which nodes are chosen where the quorums allow several. */
  | Readonly<{ on: 'quorums'; choice: QuorumChoice; order: readonly string[] }>
  | Readonly<{ on: 'overlap'; parts: readonly SinglePlan[] }>;

export type SinglePlan =
  | Readonly<{ on: 'nodes'; target: string | null; fault: Fault }>
  | Readonly<{ on: 'leader'; kind: 'partition'; variant: AimedVariant }>
  | Readonly<{ on: 'leader'; kind: 'clock'; variant: ClockVariant; skew: ClockSkew }>
  /** `links`: all links of the leader, or those in one direction. */
  | Readonly<{ on: 'leader'; kind: 'link'; variant: LinkVariant; trouble: LinkTrouble; links: LinkSide }>
  | (Readonly<{ on: 'leader' }> & NodeTrouble)
  | Readonly<{ on: 'leader'; kind: 'own'; name: string }>;

type LinkSide = Extract<AimedVariant, 'isolate' | 'deaf' | 'mute'>;

/** Draws the nodes that `choice` hits, and the effect on each. */
export function drawFaultPlan(choice: FaultChoice, nodes: readonly string[], rng: Rng): FaultPlan {
  switch (choice.kind) {
    case 'quorums':
      return { on: 'nodes', target: null, fault: drawQuorumsFault(choice, nodes, rng) };
    case 'quorum':
      return { on: 'quorums', choice: choice.choice, order: rng.shuffled(nodes) };
    case 'overlap':
      return { on: 'overlap', parts: choice.choices.map((part) => drawSinglePlan(part, nodes, rng)) };
    case 'partition':
    case 'clock':
    case 'link':
    case 'nodes':
    case 'own':
      return drawSinglePlan(choice, nodes, rng);
    default:
      return assertNever(choice);
  }
}

function drawSinglePlan(choice: SingleChoice, nodes: readonly string[], rng: Rng): SinglePlan {
  switch (choice.kind) {
    case 'partition':
      return drawPartition(choice, nodes, rng);
    case 'clock':
      return drawClockFault(choice, nodes, rng);
    case 'link':
      return drawLinkFault(choice, nodes, rng);
    case 'nodes': {
      const { trouble, target } = choice;
      const victims = drawVictims(target, nodes, rng);
      if (victims === 'leader') return { on: 'leader', ...trouble };
      const isOrdered = trouble.kind === 'restart';
      const fault = { ...trouble, nodes: isOrdered ? rng.shuffled(victims) : victims };
      return { on: 'nodes', target: printTarget(target), fault };
    }
    case 'own': {
      const { kind, name, target } = choice;
      const victims = drawVictims(target, nodes, rng);
      if (victims === 'leader') return { on: 'leader', kind, name };
      return { on: 'nodes', target: printTarget(target), fault: { kind, name, nodes: victims } };
    }
    default:
      return assertNever(choice);
  }
}

type ChoiceOf<Kind extends SingleChoice['kind']> = Extract<SingleChoice, { kind: Kind }>;

function drawClockFault({ kind, variant, target }: ChoiceOf<'clock'>, nodes: readonly string[], rng: Rng): SinglePlan {
  const victims = drawVictims(target, nodes, rng);
  if (victims === 'leader') return { on: 'leader', kind, variant, skew: drawClockSkew(variant, rng) };
  const skews = Object.fromEntries(victims.map((node) => [node, drawClockSkew(variant, rng)]));
  return { on: 'nodes', target: printTarget(target), fault: clockFault(variant, skews) };
}

function drawPartition(choice: ChoiceOf<'partition'>, nodes: readonly string[], rng: Rng): SinglePlan {
  const { kind, variant, target } = choice;
  if (!isAimed(variant)) {
    return { on: 'nodes', target: null, fault: { kind, variant, grudge: drawnGrudge(variant, nodes, rng) } };
  }
  invariant(target !== null, 'a targeted partition shape has a target', { choice });
  const victims = drawVictims(target, nodes, rng);
  if (victims === 'leader') return { on: 'leader', kind, variant };
  const grudge = aimedGrudge(variant, nodes, victims);
  return { on: 'nodes', target: printTarget(target), fault: { kind, variant, grudge } };
}

function drawLinkFault({ kind, variant, target }: ChoiceOf<'link'>, nodes: readonly string[], rng: Rng): SinglePlan {
  const trouble = drawLinkTrouble(variant, rng);
  const onLinks = (links: Grudge): SinglePlan => ({
    on: 'nodes',
    target: printTarget(target),
    fault: { kind, variant, links, trouble },
  });
  if (target.kind === 'link') return onLinks({ [target.to]: [target.from] });
  const side = rng.pick<LinkSide>(['isolate', 'isolate', 'deaf', 'mute']);
  const victims = drawVictims(target, nodes, rng);
  if (victims === 'leader') return { on: 'leader', kind, variant, trouble, links: side };
  return onLinks(aimedGrudge(side, nodes, victims));
}

/** Resolves a plan that targets the leader to a fault, once `leader` is known. */
export function faultOnLeader(
  plan: Extract<SinglePlan, { on: 'leader' }>,
  nodes: readonly string[],
  leader: string,
): Fault {
  switch (plan.kind) {
    case 'partition':
      return { kind: 'partition', variant: plan.variant, grudge: aimedGrudge(plan.variant, nodes, [leader]) };
    case 'clock':
      return clockFault(plan.variant, { [leader]: plan.skew });
    case 'link': {
      const { kind, variant, trouble, links } = plan;
      return { kind, variant, links: aimedGrudge(links, nodes, [leader]), trouble };
    }
    case 'own':
      return { kind: 'own', name: plan.name, nodes: [leader] };
    case 'kill':
    case 'pause':
    case 'power':
    case 'restart':
    case 'starve':
    case 'disk': {
      const { on: _on, ...trouble } = plan;
      return { ...trouble, nodes: [leader] };
    }
    default:
      return assertNever(plan);
  }
}

/** Resolves a plan with overlapping parts to a fault. `leader` may be null if no part needs it. */
export function overlapOnLeader(
  { parts }: Extract<FaultPlan, { on: 'overlap' }>,
  nodes: readonly string[],
  leader: string | null,
): OverlapFault {
  const faults = parts.map((part) => {
    if (part.on === 'nodes') return part.fault;
    invariant(leader !== null, 'a fault on the leader has a leader', { part });
    return faultOnLeader(part, nodes, leader);
  });
  return { kind: 'overlap', faults };
}

/** Resolves a plan along quorums to a fault, once `leader` is known. Returns null if the quorums do not allow it. */
export function faultOnQuorums(
  { choice, order }: Extract<FaultPlan, { on: 'quorums' }>,
  quorums: NamedQuorums,
  leader: string,
): QuorumFault | null {
  const stages = quorumStages(choice, quorums, { leader, order });
  return stages === null ? null : { kind: 'quorum', variant: choice.variant, stages };
}

/** The kind of fault that `plan` injects. */
export function plannedKind(plan: FaultPlan): FaultKind {
  if (plan.on === 'quorums') return 'quorum';
  if (plan.on === 'overlap') return 'overlap';
  return plan.on === 'leader' ? plan.kind : plan.fault.kind;
}

/** The kinds of all faults in `plan`. */
export function kindsIn(plan: FaultPlan): readonly FaultKind[] {
  return plan.on === 'overlap' ? plan.parts.map(plannedKind) : [plannedKind(plan)];
}

/** Everything that `plan` injects, as `kind` or `kind:variant`. The environment has to support all of them. */
export function plannedWords(plan: FaultPlan): readonly string[] {
  if (plan.on === 'quorums') return ['partition', 'kill', 'pause'];
  if (plan.on === 'overlap') return plan.parts.flatMap(plannedWords);
  const fault = plan.on === 'leader' ? plan : plan.fault;
  return ['variant' in fault ? `${fault.kind}:${fault.variant}` : fault.kind];
}
