import type { Op, Operation } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { PromisedTimes, QuorumFamily } from '#interfaces';
import { catchUpMs, connectedQuorum, failoverPatienceMs, type NemesisEvent } from '#nemesis';
import { type FaultWindow, faultWindows, partsOfWindow } from '../fault-windows.ts';

/** A time in which a connected quorum should have taken a write. */
export type Wait = Omit<Extract<NemesisEvent, { phase: 'stop' }>, 'phase'> & Readonly<{ endNs: number }>;

export type WindowTimes = Readonly<{ times: PromisedTimes; plan: Pick<RunPlan, 'opTimeoutMs'> }>;

/** `served` and `failed` are the writes of the run. */
type Sources = WindowTimes &
  Readonly<{ ops: readonly Op[]; nodes: readonly string[]; quorums: QuorumFamily }> &
  Readonly<Record<'served' | 'failed', readonly Operation[]>>;

/** The gaps between the writes under one fault, if writes through each node of the quorum still failed after the time for a failover. Pure. */
export function windowWaits({ ops, nodes, quorums, times, plan, served, failed }: Sources): readonly Wait[] {
  const allowedMs = failoverPatienceMs(
    { waitMs: times.failover.ms, isStated: true },
    { ...plan, nemesisIntervalMs: 0 },
  );
  const all = faultWindows(ops);
  // A node that has met an error of its disk may refuse writes until it restarts.
  const unwell = all.findIndex((window) => partsOfWindow(window).some(({ kind }) => kind === 'error'));
  return all.slice(0, unwell < 0 ? undefined : unwell).flatMap((window, at) => {
    if (window.outcome !== 'effective' || window.endNs - window.startNs <= allowedMs * 1e6) return [];
    const parts = partsOfWindow(window);
    const faults = parts.flatMap((fault) => (fault.kind === 'overlap' || fault.kind === 'quorum' ? [] : [fault]));
    const quorum = faults.length < parts.length ? null : connectedQuorum({ nodes, faults }, quorums);
    if (quorum === null) return [];
    const fronts = nodes.slice(0, quorums.frontNodes).filter((node) => quorum.includes(node));
    const endsNs = served
      .flatMap(({ invokeNs, completeNs }) => (invokeNs >= window.startNs && completeNs !== null ? completeNs : []))
      .filter((timeNs) => timeNs < window.endNs)
      .toSorted((one, other) => one - other);
    // Until the quorum has taken a write, one of its nodes may still be recovering from an earlier fault.
    const firstNs = Math.max(window.startNs, ...all.slice(0, at).map((one) => recoveredNs(one, quorum, times)));
    return [firstNs, ...endsNs].flatMap((startNs, gap): readonly Wait[] => {
      const endNs = endsNs[gap] ?? window.endNs;
      const dueNs = startNs + allowedMs * 1e6;
      const isRefused = (node: string): boolean =>
        failed.some((one) => one.node === node && one.invokeNs >= dueNs && (one.completeNs ?? Infinity) <= endNs);
      if (endNs <= dueNs || !fronts.every(isRefused)) return [];
      return [
        { quorum, faults, endNs, forMs: (endNs - startNs) / 1e6, ...(gap < endsNs.length && { hasEnded: true }) },
      ];
    });
  });
}

/** A fault of links has no nodes, and may hit any. */
function recoveredNs(window: FaultWindow, quorum: readonly string[], times: PromisedTimes): number {
  const hasHit = partsOfWindow(window).some(
    (fault) => !('nodes' in fault) || fault.nodes.some((node) => quorum.includes(node)),
  );
  return hasHit ? (window.healedNs ?? Infinity) + catchUpMs(times, { mayBeStarting: false }) * 1e6 : 0;
}
