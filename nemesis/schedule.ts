import { assertNever, invariant } from '#foundation';
import type { ClockMode, FaultKind, Rng } from '#ports';
import { type QuorumFamily, type QuorumSystem, quorumObjection } from '#quorums';
import { clockVariantModes, clockVariants } from './clock.ts';
import { Deck } from './deck.ts';
import { drawFaultPlan, type FaultChoice, type FaultPlan, type SingleChoice } from './fault-plan.ts';
import { FaultPlanError } from './fault-plan-error.ts';
import { canOverlap, type FaultSpec, type SingleSpec } from './fault-spec.ts';
import { linkVariants } from './link-trouble.ts';
import { troublesOf, usualTargets } from './node-trouble.ts';
import { isAimed, type PartitionVariant, partitionShapes, partitionVariants } from './partition.ts';
import { NamedQuorums } from './quorum/named-quorums.ts';
import { quorumChangeDeck } from './quorum/quorum-change.ts';
import { quorumDeck } from './quorum/quorum-deck.ts';
import { type Target, type TargetWord, target } from './target.ts';

/**
 * One fault window. The fault is injected at `atMs` after the start of the schedule, and healed `healAfterMs` later.
 * Plain data.
 */
export type FaultStep = Readonly<{ atMs: number; healAfterMs: number; plan: FaultPlan }>;

export type ScheduleRequest = Readonly<{
  specs: readonly FaultSpec[];
  nodes: readonly string[];
  timeLimitMs: number;
  /** Length of a window. The fault lasts for the first half. */
  intervalMs: number;
  /** The clock mode of the nodes. Clock faults that need another mode are left out. null or absent: no clock faults. */
  clockMode?: ClockMode | null;
  /** The quorums of `nodes`, in their order, for faults along quorums. null or absent: no such faults. */
  quorums?: QuorumFamily | null;
  /** The same quorums as data, if they can be changed while the cluster runs. null or absent: they cannot. */
  changeable?: QuorumSystem | null;
  /** Whether the nodes report the leader (default: true). If not, the leader is never drawn as a target. */
  hasLeader?: boolean;
  /** Whether the first partition cuts nodes off completely, which is the surest way to see stale reads (default: false). */
  isolatesFirst?: boolean;
  rng: Rng;
}>;

/**
 * Draws the whole schedule, with one window per interval. Entries, shapes and targets come from shuffled decks, so each
 * entry occurs at least once. The first fault of each kind leaves a majority intact if the entry permits it, so that
 * operations can succeed during that kind of fault even in a short run. After each entry has had a window of its own, every second
 * window has two of them that overlap, if they can.
 * @throws FaultPlanError if there are fewer windows than entries
 */
export function planSchedule(request: ScheduleRequest): readonly FaultStep[] {
  const { specs, nodes, intervalMs, clockMode = null, quorums = null, changeable = null, hasLeader = true } = request;
  const { rng, isolatesFirst = false } = request;
  const cluster = {
    nodeCount: nodes.length,
    clockMode,
    quorums: quorums === null ? null : new NamedQuorums(nodes, quorums),
    changeable,
    otherKinds: specs.map(({ kind }) => kind),
    hasLeader,
    isolatesFirst,
  };
  if (specs.length === 0) return [];
  const windowCount = countWindows(request);
  const specDeck = new Deck(specs, rng.fork('specs'));
  const choiceDecks = new Map(
    specs.map((spec, place) => [spec, choiceDeck(spec, cluster, rng.fork(`choices-${place}`))]),
  );
  const targetRng = rng.fork('targets');
  const partnerRng = rng.fork('partners');
  const deal = (spec: FaultSpec): FaultChoice => choiceDecks.get(spec)?.deal() ?? refuse(spec, nodes.length);
  return Array.from({ length: windowCount }, (_, window) => {
    const spec = specDeck.deal();
    const hasPartner = window >= specs.length && (window - specs.length) % 2 === 1;
    const partners = hasPartner ? specs.filter((other) => canJoin(spec, other)) : [];
    const partner = partners.length === 0 ? null : partnerRng.pick(partners);
    const choice = partner === null ? deal(spec) : joined([spec, partner], [deal(spec), deal(partner)]);
    return {
      atMs: window * intervalMs,
      healAfterMs: intervalMs / 2,
      plan: drawFaultPlan(choice, nodes, targetRng),
    };
  });
}

function canJoin(one: FaultSpec, other: FaultSpec): boolean {
  return one !== other && one.kind !== 'overlap' && other.kind !== 'overlap' && canOverlap(one, other);
}

/** `specs`: the entry for which each choice was drawn. */
function joined(specs: readonly FaultSpec[], choices: readonly FaultChoice[]): FaultChoice {
  const singles = choices.filter(
    (choice) => choice.kind !== 'quorum' && choice.kind !== 'quorums' && choice.kind !== 'overlap',
  );
  invariant(singles.length === choices.length, 'only single faults are joined');
  if (!singles.some(({ kind }) => kind === 'link')) return { kind: 'overlap', choices: singles };
  return {
    kind: 'overlap',
    choices: singles.map((choice, place) => (specs[place]?.target === null ? leavingMessages(choice) : choice)),
  };
}

/**
 * Bad links have no effect if they are cut or their nodes are dead. So in an overlap, all links are bad and a majority
 * stays up.
 */
function leavingMessages(choice: SingleChoice): SingleChoice {
  if (choice.kind === 'link') return { ...choice, target: target('all') };
  return choice.kind === 'nodes' && !isMild(choice) ? { ...choice, target: target('minority') } : choice;
}

function countWindows({ specs, timeLimitMs, intervalMs }: ScheduleRequest): number {
  const windowCount = Math.floor(timeLimitMs / intervalMs);
  if (windowCount < specs.length) {
    throw new FaultPlanError(
      `${timeLimitMs / 1000} s is enough for ${windowCount} window${windowCount === 1 ? '' : 's'} of ${intervalMs / 1000} s, too few for ` +
        `${specs.length} faults (${specs.map((spec) => spec.text).join(', ')}); raise --time-limit to ` +
        `${(specs.length * intervalMs) / 1000} s or lower --nemesis-interval.`,
    );
  }
  return windowCount;
}

/** The properties of a cluster that determine the possible faults. */
type ClusterShape = Readonly<{
  nodeCount: number;
  clockMode: ClockMode | null;
  quorums: NamedQuorums | null;
  changeable: QuorumSystem | null;
  /** All kinds of faults of the run. */
  otherKinds: readonly FaultKind[];
  hasLeader: boolean;
  isolatesFirst: boolean;
}>;

function choiceDeck(spec: FaultSpec, cluster: ClusterShape, rng: Rng): Pick<Deck<FaultChoice>, 'deal'> {
  switch (spec.kind) {
    case 'quorum':
      return quorumDeck(spec.variants, cluster.quorums, rng) ?? refuse(spec, cluster.nodeCount);
    case 'quorums':
      return changesDeck(spec, cluster, rng);
    case 'overlap': {
      const decks = spec.parts.map((part, place) => choiceDeck(part, cluster, rng.fork(`part-${place}`)));
      return {
        deal: () =>
          joined(
            spec.parts,
            decks.map((deck) => deck.deal()),
          ),
      };
    }
    case 'partition':
    case 'clock':
    case 'link':
    case 'own':
    case 'kill':
    case 'pause':
    case 'power':
    case 'restart':
    case 'starve':
    case 'disk': {
      const choices = choicesOf(spec, cluster).filter((choice) => cluster.hasLeader || !isOnLeader(choice));
      if (choices.length === 0) refuse(spec, cluster.nodeCount);
      const mild = choices.filter(isMild);
      const isolating = cluster.isolatesFirst ? mild.filter(isIsolation) : [];
      return new Deck(choices, rng, [isolating, mild].find((first) => first.length > 0) ?? choices);
    }
    default:
      return assertNever(spec);
  }
}

function changesDeck(
  spec: FaultSpec,
  { changeable, otherKinds, nodeCount }: ClusterShape,
  rng: Rng,
): Pick<Deck<FaultChoice>, 'deal'> {
  if (changeable === null) {
    throw new FaultPlanError(`"${spec.text}": only the built-in node can change its quorums while it runs.`);
  }
  if (quorumObjection(changeable) !== null) {
    throw new FaultPlanError(`"${spec.text}": the quorums of the run are unsafe, so they cannot be changed back.`);
  }
  return quorumChangeDeck(changeable, otherKinds, rng) ?? refuse(spec, nodeCount);
}

function refuse(spec: FaultSpec, nodeCount: number): never {
  throw new FaultPlanError(`"${spec.text}" is impossible in a cluster of ${nodeCount} nodes.`);
}

function choicesOf(
  spec: Exclude<SingleSpec, { kind: 'quorum' | 'quorums' }>,
  { nodeCount, clockMode }: ClusterShape,
): readonly SingleChoice[] {
  const { kind } = spec;
  switch (kind) {
    case 'partition':
      return partitionChoices(spec, nodeCount);
    case 'clock':
      return (spec.variants ?? clockVariants)
        .filter((variant) => clockVariantModes[variant] === clockMode)
        .flatMap((variant) =>
          targetsOf(spec, ['one', 'minority', 'leader', 'majority', 'all']).map((target) => ({
            kind,
            variant,
            target,
          })),
        );
    case 'link': {
      if (nodeCount < 2) return [];
      const targets = spec.target === null ? words('one', 'leader', 'minority', 'all') : [spec.target];
      return (spec.variants ?? linkVariants).flatMap((variant) => targets.map((target) => ({ kind, variant, target })));
    }
    case 'own':
      // The effect of a custom fault on several nodes at the same time is unknown.
      return targetsOf(spec, ['one']).map((target) => ({ kind, name: spec.name, target }));
    case 'kill':
    case 'pause':
    case 'power':
    case 'restart':
    case 'starve':
    case 'disk':
      return troublesOf(kind, spec.variants).flatMap((trouble) =>
        (spec.target === null ? usualTargets(trouble) : [spec.target]).map((target) => ({
          kind: 'nodes',
          trouble,
          target,
        })),
      );
    default:
      return assertNever(kind);
  }
}

function targetsOf(
  { target: fixed }: Readonly<{ target: Target | null }>,
  usual: readonly TargetWord[],
): readonly Target[] {
  return fixed === null ? words(...usual) : [fixed];
}

function partitionChoices(
  spec: Extract<SingleSpec, { kind: 'partition' }>,
  nodeCount: number,
): readonly SingleChoice[] {
  const allowed = spec.variants ?? partitionVariants;
  return allowed
    .filter((variant) => partitionShapes[variant].nodesMin <= nodeCount)
    .flatMap((variant) => variantChoices(variant, spec.target));
}

function variantChoices(variant: PartitionVariant, fixed: Target | null): readonly SingleChoice[] {
  if (!isAimed(variant)) return fixed === null ? [{ kind: 'partition', variant, target: null }] : [];
  const targets = fixed === null ? words('one', 'minority', 'leader') : [fixed];
  return targets.map((target) => ({ kind: 'partition', variant, target }));
}

/** True if a connected majority remains and more than the links to clients are affected. */
function isMild(choice: SingleChoice): boolean {
  if (choice.kind === 'partition') {
    return choice.variant !== 'random-halves' && choice.variant !== 'clients';
  }
  if (choice.kind === 'clock' || choice.kind === 'link') return true;
  return choice.target.kind !== 'word' || !['majority', 'all'].includes(choice.target.word);
}

function isIsolation(choice: SingleChoice): boolean {
  return choice.kind === 'partition' && choice.variant === 'isolate';
}

function isOnLeader({ target }: SingleChoice): boolean {
  return target?.kind === 'word' && target.word === 'leader';
}

function words(...list: readonly TargetWord[]): readonly Target[] {
  return list.map(target);
}
