import { type Op, pairOps } from '#checker';
import { readJson } from '#foundation';
import type { Violation } from '#harness/judge';
import { type RunFiles, readSimulationRecord } from '#harness/stored';
import type { Hold, WatchedHold } from '#simulator';

/** The holds of a failing run. `sites`: the likeliest causes first. `beforeSign`: the number of holds that began before the violation showed. */
export type RunHolds = Readonly<{
  log: readonly Hold[];
  beforeSign: number;
  sites: readonly string[];
  last: WatchedHold | null;
}>;

/** Null: it has held no thread. */
export function runHolds(files: RunFiles, ops: readonly Op[], violation: Violation): RunHolds | null {
  const log = (readJson(files.holds) ?? []) as readonly Hold[];
  if (log.length === 0) return null;
  const msAt = new Map<number | null, number>(ops.map(({ index, timeNs }) => [index, timeNs / 1e6]));
  const spans = pairOps(ops)
    .filter(({ invokeIndex }) => violation.operations?.includes(invokeIndex))
    .map(
      ({ invokeIndex, completeIndex }) =>
        [msAt.get(invokeIndex) ?? 0, msAt.get(completeIndex ?? invokeIndex) ?? 0] as const,
    );
  const signMs = Math.max(violation.atMs ?? log.at(-1)?.atMs ?? 0, ...spans.map(([, toMs]) => toMs));
  const gapMs = ({ atMs, forMs }: Hold): number =>
    Math.min(
      ...[...spans, [signMs, signMs] as const].map(([fromMs, toMs]) => Math.max(0, fromMs - atMs - forMs, atMs - toMs)),
    );
  const own = log.filter(({ node }) => violation.family === 'data' || node === violation.node);
  // Of the holds during the operations, a long one has let more happen.
  const ranked = (own.length > 0 ? own : log).toSorted(
    (one, other) => gapMs(one) - gapMs(other) || other.forMs - one.forMs,
  );
  return {
    log,
    beforeSign: log.filter(({ atMs }) => atMs <= signMs).length,
    sites: [...new Set(ranked.map(({ site }) => site))],
    last: readSimulationRecord(files)?.holds?.last ?? null,
  };
}
