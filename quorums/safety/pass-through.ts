import type { QuorumModel } from '../model.ts';
import { whyUnsettable } from '../settable.ts';
import { nodesOfBoth, overNodesOrNull } from '../systems/over-nodes.ts';
import type { QuorumSystem, ZoneRule } from '../systems/system.ts';
import { asListed } from './as-listed.ts';
import { examineQuorums } from './examine-quorums.ts';
import { examineSideBySide } from './side-by-side.ts';

/**
 * A safe setting that may run beside `today` and beside `candidate`. Its quorums are quorums of both, and it has their kind if
 * possible. Null if none is found. `changeSteps` also tries other weights and members. Pure.
 */
export function passThrough(
  today: QuorumSystem,
  candidate: QuorumSystem,
  model: QuorumModel = {},
): QuorumSystem | null {
  const fits = fitsBetween(today, candidate, model);
  const [old, next] = [today, candidate].map((end) => overNodesOrNull(end, nodesOfBoth(today, candidate)));
  if (!old || !next) return null;
  const larger = largerOfBoth(old, next);
  if (fits(larger)) return larger;
  const listed = asListed(old, next);
  return fits(listed) ? listed : null;
}

/** Tests whether a setting is safe, can be set, and may run beside both ends. */
export function fitsBetween(
  today: QuorumSystem,
  candidate: QuorumSystem,
  model: QuorumModel,
): (between: QuorumSystem | null) => boolean {
  return (between) => {
    if (between === null || whyUnsettable(between, model) !== null) return false;
    if (examineQuorums(between, model).safety !== 'safe') return false;
    const { safety, needsPick } = examineSideBySide(today, between, model);
    // The leaders pick by the same rule in both changes.
    const later = { ...model, ...(needsPick !== null && { picks: needsPick }) };
    return safety === 'safe' && examineSideBySide(candidate, between, later).safety === 'safe';
  };
}

/** The larger threshold in each phase; null unless both settings count nodes in the same way. */
function largerOfBoth(a: QuorumSystem, b: QuorumSystem): QuorumSystem | null {
  const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);
  if (a.kind === 'cardinality' && b.kind === 'cardinality') return { ...a, ...eachPhase<number>(a, b, Math.max) };
  if (a.kind === 'weighted' && b.kind === 'weighted' && isSame(a.weights, b.weights))
    return { ...a, ...eachPhase<number>(a, b, Math.max) };
  if (a.kind === 'zones' && b.kind === 'zones' && isSame(a.zones, b.zones))
    return { ...a, ...eachPhase(a, b, largerRule) };
  return null;
}

type Phases<Side> = Readonly<{ phase1: Side; classic: Side; fast: Side | null }>;

function eachPhase<Side>(a: Phases<Side>, b: Phases<Side>, larger: (one: Side, other: Side) => Side): Phases<Side> {
  return {
    phase1: larger(a.phase1, b.phase1),
    classic: larger(a.classic, b.classic),
    fast: a.fast === null || b.fast === null ? null : larger(a.fast, b.fast),
  };
}

function largerRule(one: ZoneRule, other: ZoneRule): ZoneRule {
  return {
    zones: Math.max(one.zones, other.zones),
    members: one.members.map((count, zone) => Math.max(count, other.members[zone] ?? 0)),
  };
}
