import { type Op, type Operation, pairOps } from '#checker';
import { type MedianInterval, medianInterval } from '#foundation';
import { faultWindows } from '#harness/judge';

/** One figure of two runs. `isDifferent`: the intervals do not overlap. */
export type ComparedFigure = Readonly<{
  name: string;
  unit: string;
  one: MedianInterval;
  other: MedianInterval;
  isDifferent: boolean;
}>;

const sliceNs = 1e9;

/**
 * Compares two runs by their per-second medians, each with its interval: throughput and latency without faults, and throughput during each
 * kind of fault. Figures that only one run has are left out.
 */
export function compareRuns(one: readonly Op[], other: readonly Op[]): readonly ComparedFigure[] {
  const first = figuresOf(one);
  const second = figuresOf(other);
  return Array.from(first).flatMap(([name, { unit, values }]) => {
    const others = second.get(name)?.values;
    if (others === undefined) return [];
    const left = medianInterval(values);
    const right = medianInterval(others);
    return [{ name, unit, one: left, other: right, isDifferent: left.low > right.high || right.low > left.high }];
  });
}

type Figure = { readonly unit: string; readonly values: number[] };

function figuresOf(ops: readonly Op[]): ReadonlyMap<string, Figure> {
  const figures = new Map<string, Figure>();
  const add = (name: string, unit: string, value: number): void => {
    const figure = figures.get(name) ?? { unit, values: [] };
    figure.values.push(value);
    figures.set(name, figure);
  };
  const startNs = ops[0]?.timeNs ?? 0;
  const endNs = ops.at(-1)?.timeNs ?? 0;
  const windows = faultWindows(ops);
  const succeeded = pairOps(ops).filter(({ type, final }) => type === 'ok' && !final);
  const bySlice = Map.groupBy(succeeded, ({ invokeNs }) => Math.floor((invokeNs - startNs) / sliceNs));
  for (let slice = 0; startNs + (slice + 1) * sliceNs <= endNs; slice += 1) {
    const fromNs = startNs + slice * sliceNs;
    const toNs = startNs + (slice + 1) * sliceNs;
    const operations = bySlice.get(slice) ?? [];
    const around = windows.filter((window) => window.startNs < toNs && (window.healedNs ?? window.endNs) > fromNs);
    const whole = around.find((window) => window.startNs <= fromNs && window.endNs >= toNs);
    if (whole !== undefined) add(`operations during ${whole.kind}`, '/s', operations.length);
    if (around.length > 0) continue;
    add('operations without faults', '/s', operations.length);
    for (const [f, some] of Map.groupBy(operations, (operation) => operation.f)) {
      add(`latency of ${f}`, 'ms', medianInterval(some.map(latencyMs)).median);
    }
  }
  return figures;
}

function latencyMs({ invokeNs, completeNs }: Operation): number {
  return ((completeNs ?? invokeNs) - invokeNs) / 1e6;
}
