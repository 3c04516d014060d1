/** Measures what the faults of a run have cost. Two builds elect other leaders in one plan, so no measure belongs to a certain node. Pure. */

import { sum } from '#foundation';
import type { RunPlan } from '#harness/plan';
import type { CostKind, CostLimit, CostSeries, RunCosts } from '#interfaces';
import { faultName, faultTraits, hasSeveralRoles } from '#nemesis';
import { isLevel } from '#simulator';
import { type FaultWindow, partsOfWindow } from '../fault-windows.ts';

/** A count of the busiest node or link of a role, or the growth of a level on all its nodes together. */
export type FaultCost = Pick<CostLimit, 'cost' | 'seconds' | 'role'> &
  Pick<CostSeries, 'node' | 'peer'> &
  Readonly<{
    /** The same for one cost of one role. */
    kind: string;
    /** In a second, or with each repetition. */
    value: number;
    /** A lower value is noise, whatever the baseline has. */
    least: number;
    /** The last fault before it, and its time. */
    window: FaultWindow;
    atMs: number;
    /** Only of a level. */
    growth?: Growth;
  }>;

type Growth = Readonly<{
  repetitions: number;
  /** The mean of all repetitions, and of their second half. */
  mean: number;
  late: number;
  /** The growth in as much time between the faults. Null: there was hardly any such time. */
  calm: number | null;
  /** Whether one node has grown each time. */
  isOnOneNode: boolean;
}>;

/** A fault and the time until the next one, by the indexes of steps. `first` has the injection. `calm` follows the heal and the recovery. */
type Repetition = Readonly<{ window: FaultWindow; first: number; calm: number; end: number }>;

/** In the order in which one cost causes the next: a storm of dials also sends packets, fails calls, and fills the log. */
const noise: Readonly<Record<CostKind, number>> = {
  dials: 20,
  openFiles: 1,
  packets: 100,
  failedCalls: 200,
  bytesWritten: 256_000,
  memory: 512_000,
};
const costKinds = Object.keys(noise) as readonly CostKind[];
/** A backoff begins with quick tries, so its loss shows only in a count that lasts. Half as much is noise then. */
const lastingSeconds = 3;
/** A node that starts prepares its files for so many steps. */
const startSteps = 2;

/** `seconds`: how long a count has to last (default: one second, and also some). */
export function faultCosts(
  costs: RunCosts,
  { roles, schedule }: Pick<RunPlan, 'roles' | 'schedule'>,
  windows: readonly FaultWindow[],
  seconds: readonly number[] = [1, lastingSeconds],
): readonly FaultCost[] {
  const all = repetitionsIn(windows, costs).filter(({ window }) => window.number <= schedule.steps.length);
  const byFault = Map.groupBy(all, ({ window }) => partsOfWindow(window).map(faultName).join());
  return costKinds.flatMap((cost) =>
    roles.flatMap(({ name, nodes }) => {
      const series = costs.series.filter(({ kind, node }) => kind === cost && nodes.includes(node));
      const role = hasSeveralRoles({ roles }) ? name : undefined;
      const common = { cost, role, kind: costViolationKind({ cost, role }) };
      if (isLevel(cost)) {
        const growths = [...byFault.values()].flatMap((own) => growthOf(series, own, costs.stepMs) ?? []);
        return growths.map((growth): FaultCost => ({ ...common, ...growth, least: noise[cost] }));
      }
      return seconds.flatMap((span) => {
        const peak = peakOf(series, all, span, costs);
        return peak
          ? { ...common, ...peak, ...(span > 1 && { seconds: span }), least: noise[cost] / Math.min(span, 2) }
          : [];
      });
    }),
  );
}

/**
 * Fingerprints are made from these words. They name no fault, because one flaw shows under many. They have the size of the baseline's
 * cost in powers of four, so an accepted cost excuses no further rise once it is part of the baseline.
 */
export function costViolationKind({ cost, role, baseline = 0 }: Pick<CostLimit, 'cost' | 'role' | 'baseline'>): string {
  const size = Math.floor(Math.log2((8 * baseline) / noise[cost]) / 2);
  return `${role === undefined ? '' : `${role}: `}cost of faults in ${cost}${size > 0 ? `, size ${size}` : ''}`;
}

/** The last one gets as much time after its heal as it has lasted, but not the step in which the nodes stop. */
function repetitionsIn(windows: readonly FaultWindow[], { stepMs, series }: RunCosts): readonly Repetition[] {
  const stepAt = (ns: number): number => Math.floor(ns / 1e6 / stepMs);
  const begun = windows
    .filter(({ fault }) => fault !== null)
    .toSorted((one, other) => one.injectedNs - other.injectedNs);
  return begun.flatMap((window, at) => {
    const { injectedNs, healedNs, outcome } = window;
    if (outcome !== 'effective' || healedNs === null) return [];
    const endNs = begun[at + 1]?.injectedNs ?? 2 * healedNs - injectedNs;
    const end = Math.min(stepAt(endNs), (series[0]?.values.length ?? 0) - 1);
    return { window, first: stepAt(injectedNs), calm: stepAt(healedNs) + (end > stepAt(healedNs) + 2 ? 2 : 1), end };
  });
}

type Measured = Pick<FaultCost, 'value' | 'node' | 'peer' | 'window' | 'atMs' | 'growth'>;

/** The highest count that one series keeps up for so many seconds. */
function peakOf(
  series: readonly CostSeries[],
  repetitions: readonly Repetition[],
  seconds: number,
  { stepMs, series: all }: RunCosts,
): Measured | null {
  const steps = Math.ceil((seconds * 1000) / stepMs);
  let peak: Measured | null = null;
  for (const { node, peer, values } of series) {
    const levels = peer === undefined ? all.find((one) => one.node === node && isLevel(one.kind))?.values : undefined;
    for (const { window, first, end } of repetitions)
      for (let step = first; step < Math.max(end, first + 1) && step + steps <= values.length; step++) {
        if (levels?.slice(Math.max(0, step - startSteps), step + 1).includes(null) === true) continue;
        const value = Math.round((Math.min(...values.slice(step, step + steps).map(Number)) * 1000) / stepMs);
        if (value > (peak?.value ?? 0))
          peak = { value, node, ...(peer && { peer }), window, atMs: (step + 1) * stepMs };
      }
  }
  return peak;
}

/** Leaders take their connections and buffers with them, so the nodes are added up. A node that has started again is left out for that time. */
function growthOf(series: readonly CostSeries[], repetitions: readonly Repetition[], stepMs: number): Measured | null {
  const last = repetitions.at(-1);
  const rises = series.map((one) => repetitions.map((repetition) => riseIn(one, repetition, repetition.first)));
  const totals = rises.map(sum);
  const { node } = series[totals.indexOf(Math.max(...totals))] ?? {};
  if (last === undefined || node === undefined || repetitions.length < 2) return null;
  const each = repetitions.map((_, at) => sum(rises.map((own) => own[at] ?? 0)));
  const meanOf = (some: readonly number[]): number => sum(some) / some.length;
  // One repetition in four may miss the flaw. A pool or a cache that fills up stops growing.
  const usual = each.toSorted((one, other) => one - other)[Math.floor(each.length / 4)] ?? 0;
  const [mean, late] = [meanOf(each), meanOf(each.slice(Math.floor(each.length / 2)))];
  const value = Math.floor(Math.min(usual, mean, late));
  const calmRates = repetitions
    .filter(({ calm, end }) => end > calm)
    .map(
      (one) => (sum(series.map((own) => riseIn(own, one, one.calm))) * (one.end - one.first)) / (one.end - one.calm),
    );
  const calm = 2 * calmRates.length < each.length ? null : meanOf(calmRates);
  const isOnOneNode = rises.some((own) => own.every((rise) => rise > 0));
  const growth = { repetitions: each.length, mean, late, calm, isOnOneNode };
  return { value, node, window: last.window, atMs: last.end * stepMs, growth };
}

/** How much a level has risen from the beginning of the step `from` to the end of the repetition. */
function riseIn({ node, values }: CostSeries, { window, first, end }: Repetition, from: number): number {
  const own = values.slice(Math.max(0, first - 1), end);
  if (downNodes(window).includes(node) || own.includes(null) || from >= end) return 0;
  return Number(values[end - 1]) - Number(values[Math.max(0, from - 1)]);
}

export function downNodes(window: FaultWindow): readonly string[] {
  return partsOfWindow(window).flatMap((fault) =>
    'nodes' in fault && faultTraits(fault.kind).family === 'down' ? fault.nodes : [],
  );
}
