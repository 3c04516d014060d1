import { isObject } from '#foundation';
import { lineStates, type ProgramChange } from '#harness/coverage';
import type { HuntedSystem } from '../hunt/report/hunt-report.ts';

/** Adds up the parts of a report that each worker counts for itself. A worker is known by its first seed. Pure. */
export class WorkerReports {
  readonly summaries: Map<number, object> = new Map();
  readonly changes: Map<number, readonly ProgramChange[]> = new Map();

  /** A summary adds fields, and replaces none. */
  addTo(report: HuntedSystem): HuntedSystem {
    const { coverage } = report;
    const byName = Map.groupBy([...this.changes.values()].flat(), ({ name }) => name);
    const changes = [...byName.values()].map((all) => all.reduce(bothChanges));
    return {
      ...([...this.summaries.values()].reduce<unknown>(sumOf, {}) as object),
      ...report,
      ...(coverage !== undefined && changes.length > 0 && { coverage: { ...coverage, changes } }),
    };
  }
}

/** Numbers are added. Workers share what they learn, so of two lists the longer one holds. */
function sumOf(one: unknown, other: unknown): unknown {
  if (typeof one === 'number' && typeof other === 'number') return one + other;
  if (Array.isArray(one) && Array.isArray(other)) return other.length > one.length ? other : one;
  if (!isObject(one) || !isObject(other)) return one ?? other;
  return Object.fromEntries(Object.keys({ ...one, ...other }).map((key) => [key, sumOf(one[key], other[key])]));
}

/** A function or a line is untested only if no worker has reached it. */
function bothChanges(one: ProgramChange, other: ProgramChange): ProgramChange {
  if ('obstacle' in one) return other;
  if ('obstacle' in other) return one;
  const functions = one.functions.map((own) => {
    const { runs = 0, state = 'untested' } = other.functions.find(({ name }) => name === own.name) ?? {};
    return { ...own, runs: own.runs + runs, state: own.state === 'ran' || state === 'untested' ? own.state : state };
  });
  const lines = (one.lines ?? []).map((own, at) => {
    const same = other.lines?.[at];
    const isBetter =
      same?.file === own.file &&
      same.line === own.line &&
      lineStates.indexOf(same.state) > lineStates.indexOf(own.state);
    return isBetter ? same : own;
  });
  return { ...one, functions, lines, baselineRuns: (one.baselineRuns ?? 0) + (other.baselineRuns ?? 0) };
}
