import { assertNever, firstWhere, invariant } from '#foundation';
import type { QuorumModel } from './model.ts';
import { nearestSafeSets } from './nearest-safe-sets.ts';
import { nearestSafeSettings, smallestClassic, smallestFast, smallestPhase1 } from './nearest-safe-settings.ts';
import { examineQuorums } from './safety/examine-quorums.ts';
import { ownGroups } from './settable.ts';
import { majorityOf, simplestForm } from './systems/groups.ts';
import { nodeNames } from './systems/nodes.ts';
import {
  type ExplicitSystem,
  type GridSystem,
  type QuorumSystem,
  type WeightedSystem,
  type ZoneSystem,
} from './systems/system.ts';

/** Number of higher phase-1 thresholds to try for a weighted system. */
const thresholdsMax = 40;
/** Search steps for each candidate. */
const quickSteps = 5_000;

/**
 * A safe system with the same nodes and of the same kind, as close to `system` as a short search finds. It raises sizes and
 * thresholds by the smallest total, adds columns to the fast quorums of a grid, adds nodes to listed sets, or requires all nodes in
 * phase 1 of a zone system. It is a majority if the model can set nothing else, and for elections among several rows of a grid.
 */
export function nearestSafeSystem(system: QuorumSystem, model: QuorumModel = {}): QuorumSystem {
  if (model.settable === 'members') return majorityOf(nodeNames(system));
  if (model.settable === 'weights') return simplestForm(ownGroups(system));
  switch (system.kind) {
    case 'cardinality': {
      const [nearest] = nearestSafeSettings(system, model);
      invariant(nearest !== undefined, 'all nodes are safe quorums of every kind', { system });
      return { kind: 'cardinality', ...nearest };
    }
    case 'weighted':
      return nearestThresholds(system, model);
    case 'groups':
      return system;
    case 'grid':
      return model.rounds === 'elected' && system.rows > 1 ? majorityOf(nodeNames(system)) : withMoreColumns(system);
    case 'explicit':
      return nearestSafeSets(system, model) ?? withCommonNode(system);
    case 'zones':
      return withWholeZones(system);
    default:
      return assertNever(system);
  }
}

function isSafe(system: QuorumSystem, steps?: number): boolean {
  return examineQuorums(system, steps === undefined ? {} : { steps }).safety === 'safe';
}

/**
 * The thresholds of phase 2 depend only on that of phase 1, and a higher threshold is never less safe. The inequalities give an
 * upper bound for each. A lower threshold is used only if a short search proves it safe.
 */
function nearestThresholds(system: WeightedSystem, model: QuorumModel): WeightedSystem {
  const total = system.weights.reduce((sum, weight) => sum + weight, 0);
  const lowest =
    examineQuorums({ ...system, classic: total, fast: null }, model).safety === 'safe'
      ? system.phase1
      : Math.max(system.phase1, smallestPhase1(total, model));
  const candidates = phase1Thresholds(lowest, total).map((phase1): WeightedSystem => {
    const enough = (classic: number, fast: number | null): boolean =>
      isSafe({ ...system, phase1, classic, fast }, quickSteps);
    // The upper bounds, and all larger sizes, are certainly sufficient.
    const classic = firstWhere(system.classic, smallestClassic(total, phase1), (size) => enough(size, null));
    const fast =
      system.fast === null ? null : firstWhere(system.fast, smallestFast(total, phase1), (size) => enough(total, size));
    return { ...system, phase1, classic, fast };
  });
  const inSum = ({ phase1, classic, fast }: WeightedSystem): number => phase1 + classic + (fast ?? 0);
  const [nearest] = candidates.toSorted((a, b) => inSum(a) - inSum(b));
  invariant(nearest !== undefined, 'all nodes together are a phase-1 quorum', { system });
  return nearest;
}

/** All thresholds from the current one to the total weight, or `thresholdsMax` evenly spaced ones. */
function phase1Thresholds(phase1: number, total: number): readonly number[] {
  const steps = Math.min(thresholdsMax, total - phase1);
  return Array.from({ length: steps + 1 }, (_, step) =>
    steps === 0 ? phase1 : Math.round(phase1 + ((total - phase1) * step) / steps),
  );
}

/** Every row shares a node with every column. So only two fast quorums without a common column are unsafe. */
function withMoreColumns(system: GridSystem): GridSystem {
  const { columns, fastColumns } = system;
  return fastColumns === null ? system : { ...system, fastColumns: Math.max(fastColumns, Math.floor(columns / 2) + 1) };
}

/** Adds the node that is missing in the fewest sets to all others. */
function withCommonNode(system: ExplicitSystem): ExplicitSystem {
  const sets = [...system.phase1, ...system.classic, ...(system.fast ?? [])];
  const missing = (node: string): number => sets.filter((set) => !set.includes(node)).length;
  const [common] = system.nodes.toSorted((a, b) => missing(a) - missing(b));
  invariant(common !== undefined, 'a system has nodes', { system });
  const completed = (family: readonly (readonly string[])[]): readonly (readonly string[])[] =>
    family.map((set) => (set.includes(common) ? set : [...set, common]));
  return {
    ...system,
    phase1: completed(system.phase1),
    classic: completed(system.classic),
    fast: system.fast === null ? null : completed(system.fast),
  };
}

/** With all nodes in phase 1, only two fast quorums may still share no node. */
function withWholeZones(system: ZoneSystem): ZoneSystem {
  const all = { zones: system.zones.length, members: system.zones.map(({ nodes }) => nodes.length) };
  const withPhase1: ZoneSystem = { ...system, phase1: all };
  return isSafe(withPhase1) || system.fast === null ? withPhase1 : { ...withPhase1, fast: all };
}
