import { type Op, pairOps } from '#checker';
import type { FaultWindow } from '../fault-windows.ts';

/** `timely`: the faults after which each node served in time. `late`: the first one after which a node did not; null: there is none. */
export type EarlyRecoveries = Readonly<{
  timely: number;
  late: Readonly<{ window: FaultWindow; node: string }> | null;
}>;

/** `nodes`: those that serve clients. `reads`: the operations that a healthy node never refuses, unless it is a follower. */
type Sources = Readonly<{ ops: readonly Op[]; windows: readonly FaultWindow[]; withinMs: number }> &
  Readonly<Record<'nodes' | 'reads', readonly string[]>>;

/** The recoveries between a heal and the next fault. One that this fault has cut short is neither timely nor late. Pure. */
export function earlyRecoveries({ ops, windows, nodes, reads, withinMs }: Sources): EarlyRecoveries {
  const ends = pairOps(windows.length < 2 ? [] : ops).flatMap(
    ({ node, f, type, invokeNs, completeNs, completeIndex }) => {
      const isServed =
        type === 'ok' || ['not-leader', 'maybe-follower'].includes(ops[completeIndex ?? -1]?.errorKind ?? '');
      return completeNs !== null && (isServed || reads.includes(f)) ? { node, isServed, invokeNs, completeNs } : [];
    },
  );
  const byNode = Map.groupBy(ends, ({ node }) => node);
  const all = windows.flatMap((window, at) => {
    const untilNs = windows[at + 1]?.injectedNs;
    if (untilNs === undefined || window.healedNs === null || window.outcome !== 'effective') return [];
    const dueNs = window.healedNs + withinMs * 1e6;
    const states = nodes.map((node) => {
      const own = (byNode.get(node) ?? []).filter((one) => one.invokeNs >= window.endNs && one.completeNs < untilNs);
      if (own.some(({ isServed, invokeNs }) => isServed && invokeNs <= dueNs)) return 'timely';
      return own.find(({ invokeNs }) => invokeNs > dueNs)?.isServed === false ? 'late' : 'open';
    });
    return { window, isTimely: states.every((state) => state === 'timely'), node: nodes[states.indexOf('late')] };
  });
  const [late = null] = all.flatMap(({ window, node }) => (node === undefined ? [] : { window, node }));
  return { timely: all.filter(({ isTimely }) => isTimely).length, late };
}
