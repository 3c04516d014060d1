import type { Op, Operation } from '#checker';
import type { RunPlan } from '#harness/plan';
import type { PromisedTimes, QuorumFamily } from '#interfaces';
import {
  atStakeMs,
  catchUpMs,
  type LeftQuorum,
  type NemesisEvent,
  quorumLeftBy,
  strikesAtOnce,
  unansweredMs,
} from '#nemesis';
import { type FaultWindow, faultWindows, partsOfWindow } from '../fault-windows.ts';

/** A time in which a connected quorum should have taken a write. `isProved`: each of its nodes has failed a write after the due time. */
export type Wait = Omit<Extract<NemesisEvent, { phase: 'stop' }>, 'phase'> &
  Readonly<{ endNs: number; isProved?: true }>;

/**
 * A window that left a connected quorum for long enough to test its failover. `waits`: the gaps between its writes that are proved too long.
 * `isBypassed`: only other nodes have taken writes, as a leader does that is cut off and needs nobody.
 */
export type WindowWaits = LeftQuorum &
  Readonly<{
    window: FaultWindow;
    longestGapMs: number;
    hasWrite: boolean;
    isBypassed: boolean;
    waits: readonly Wait[];
  }>;

export type Writes = Readonly<Record<'served' | 'failed', readonly Operation[]>>;

/** `isDense`: the heal of a fault has not waited for its nodes. */
type Sources = Writes &
  Readonly<{ ops: readonly Op[]; operations: readonly Operation[]; quorums: QuorumFamily; times: PromisedTimes }> &
  Readonly<{ plan: Pick<RunPlan, 'nodes' | 'opTimeoutMs'>; isDense: boolean }>;

/** Timers may fire a little early. */
const timeoutShare = 0.9;

/** Measures the gaps between writes under each long fault that no other overlaps. Pure. */
export function windowWaits(sources: Sources): readonly WindowWaits[] {
  const { ops, plan, quorums, times } = sources;
  const all = faultWindows(ops).map((one) => (strikesAtOnce(one) ? { ...one, startNs: one.injectedNs } : one));
  // A node that has met an error of its disk may refuse writes until it restarts.
  const unwell = all.findIndex((window) => partsOfWindow(window).some(({ kind }) => kind === 'error'));
  return all.slice(0, unwell < 0 ? undefined : unwell).flatMap((window) => {
    const { fault, outcome, startNs, endNs } = window;
    if (fault === null || outcome !== 'effective' || endNs - startNs <= atStakeMs(times.failover) * 1e6) return [];
    const left = quorumLeftBy(fault, plan.nodes, quorums);
    const earlier = all.filter((one) => one !== window && one.injectedNs < endNs);
    if (left === null || earlier.some((one) => one.endNs > startNs)) return [];
    const recoveredNs = Math.max(0, ...earlier.map((one) => recoveredFrom(one, left.quorum, sources)));
    return { ...left, window, ...gapsIn(window, left, recoveredNs, sources) };
  });
}

/** A gap begins when a write waits, because an idle cluster owes nothing, and some fail over only on demand. */
function gapsIn(
  window: FaultWindow,
  { quorum, fronts, faults }: LeftQuorum,
  recoveredNs: number,
  sources: Sources,
): Pick<WindowWaits, 'longestGapMs' | 'hasWrite' | 'isBypassed' | 'waits'> {
  const { served, failed, times } = sources;
  const inWindow = served.filter(
    ({ invokeNs, completeNs }) => invokeNs >= window.startNs && (completeNs ?? Infinity) < window.endNs,
  );
  const endsNs = inWindow
    .flatMap(({ node, answeredBy = node, completeNs }) => (quorum.includes(answeredBy ?? '') ? (completeNs ?? []) : []))
    .toSorted((one, other) => one - other);
  const tried = [...served, ...failed]
    .filter(({ node, invokeNs }) => fronts.includes(node ?? '') && invokeNs < window.endNs)
    .toSorted((one, other) => one.invokeNs - other.invokeNs);
  const waits: Wait[] = [];
  let [longestNs, first] = [0, 0];
  for (const [gap, lastNs] of [window.startNs, ...endsNs].entries()) {
    // Each gap but the first follows the end of a write.
    while ((tried[first]?.completeNs ?? Infinity) < lastNs + Math.sign(gap)) first += 1;
    const endNs = endsNs[gap] ?? window.endNs;
    const waitingNs = Math.max(lastNs, tried[first]?.invokeNs ?? endNs);
    longestNs = Math.max(longestNs, endNs - waitingNs);
    // Until the quorum has taken a write, one of its nodes may still be recovering from an earlier fault.
    const startNs = gap === 0 ? Math.max(waitingNs, recoveredNs) : waitingNs;
    const dueNs = startNs + times.failover.ms * 1e6;
    if (endNs <= dueNs) continue;
    const late = tried.filter(({ invokeNs }) => invokeNs >= dueNs && invokeNs < endNs);
    const isEvidence = evidenceIn({ startNs: waitingNs, endNs }, sources);
    if (!fronts.every((node) => late.some((write) => write.node === node && isEvidence(write)))) continue;
    const forMs = (endNs - startNs) / 1e6;
    waits.push({ quorum, faults, endNs, forMs, isProved: true, ...(gap < endsNs.length && { hasEnded: true }) });
  }
  const isBypassed =
    endsNs.length === 0 && inWindow.some(({ invokeNs }) => invokeNs > (window.startNs + window.endNs) / 2);
  return { longestGapMs: longestNs / 1e6, hasWrite: endsNs.length > 0, isBypassed, waits };
}

/**
 * Whether a write shows that its node did not work in the gap: it was refused, or long had no answer. A client may remember a leader that
 * is gone, so it has to be new, or have failed in this gap before.
 */
function evidenceIn(
  { startNs, endNs }: Readonly<Record<'startNs' | 'endNs', number>>,
  { ops, operations, served, plan }: Sources,
): (write: Operation) => boolean {
  const latenciesNs = served.map(({ invokeNs, completeNs }) => (completeNs ?? invokeNs) - invokeNs);
  const usualNs = latenciesNs.toSorted((one, other) => one - other)[Math.floor(served.length / 2)] ?? 0;
  const longNs = Math.min(unansweredMs(usualNs / 1e6), timeoutShare * plan.opTimeoutMs) * 1e6;
  return ({ process, type, invokeIndex, invokeNs, completeIndex, completeNs }) => {
    const { error, errorKind } = ops[completeIndex ?? -1] ?? {};
    const isRefused =
      type !== 'ok' && (completeNs ?? Infinity) <= endNs && errorKind !== 'timeout' && error !== 'timeout';
    if (!isRefused && Math.min(completeNs ?? endNs, endNs) - invokeNs < longNs) return false;
    const before = operations.findLast((one) => one.process === process && one.invokeIndex < invokeIndex);
    return before === undefined || (before.type !== 'ok' && (before.completeNs ?? 0) >= startNs);
  };
}

/** A fault of links has no nodes, and may hit any. */
function recoveredFrom(window: FaultWindow, quorum: readonly string[], { times, isDense }: Sources): number {
  const hasHit = partsOfWindow(window).some(
    (fault) => !('nodes' in fault) || fault.nodes.some((node) => quorum.includes(node)),
  );
  return hasHit ? (window.healedNs ?? Infinity) + catchUpMs(times, { mayBeStarting: isDense }) * 1e6 : 0;
}
