/** Tells which costs of a build stand out from those of its baseline. Pure. */

import type { FaultCost } from '#harness/judge';
import type { CostLimit } from '#interfaces';

/** The costs of both builds with one plan and seed. */
export type CostPair = Readonly<Record<'now' | 'baseline', readonly FaultCost[]>>;

/** `kind`: as in `FaultCost`. */
export type DearerCost = Readonly<{ kind: string; limit: CostLimit }>;

/** Harmless changes have shifted the busiest second by a quarter, and flaws by a factor of five or more. */
const factor = 4;
/** The limit lies a little lower, so that a flaw passes it with each seed. */
const limitShare = 3 / 4;
const steadyShare = 3 / 4;

/** The costs whose lowest value in these pairs is several times the highest of the baseline. One flaw raises many, so only the causes are left. */
export function dearerCosts(pairs: readonly CostPair[]): readonly DearerCost[] {
  const dearer = (pairs[0]?.now ?? []).flatMap(({ kind, cost, seconds, role, least }) => {
    const highest = (all: readonly FaultCost[], read: (one: FaultCost) => number): number =>
      Math.max(0, ...all.filter((one) => one.kind === kind && one.seconds === seconds).map(read));
    const now = Math.min(...pairs.map((pair) => highest(pair.now, ofFaults)));
    // The first repetitions of both builds fill heaps and pools, which would hide a leak.
    const old = Math.max(...pairs.map((pair) => highest(pair.baseline, ({ value, growth }) => growth?.late ?? value)));
    const threshold = Math.max(least, factor * old);
    const limit = { cost, most: Math.floor(limitShare * threshold), seconds, role, baseline: Math.round(old) };
    return now >= threshold ? { kind, limit, margin: now / threshold } : [];
  });
  return [...Map.groupBy(dearer, ({ kind }) => kind).values()]
    .flatMap((same) => same.toSorted((one, other) => other.margin - one.margin).slice(0, 1))
    .filter(({ limit: { cost } }, at) => at === 0 || ['dials', 'openFiles', 'memory'].includes(cost))
    .map(({ kind, limit }) => ({ kind, limit }));
}

/** Memory that grows as fast between the faults belongs to the data, or to a heap that warms up. */
function ofFaults({ cost, value, growth }: FaultCost): number {
  return cost === 'memory' && (growth?.calm ?? 0) >= steadyShare * value ? 0 : value;
}
