import type { Op, Operation } from '#checker';
import type { Failures, Fault, QuorumFamily } from '#interfaces';
import { changesMembers, describeFault, neededNodes } from '#nemesis';
import { keysWritten } from '#workloads';
import { type FaultWindow, faultWindows, nemesisEvent, partsOfWindow } from './fault-windows.ts';
import { isJudged } from './outages/outages.ts';
import type { Wait, Writes } from './outages/window-waits.ts';
import type { RunWorkload } from './workloads.ts';

/**
 * A connected quorum, the `nodes`, that took no write while the `faults` stayed as they were. `doubt`: `few-writes`, the clients did not try
 * each of them often enough; `members`, one of them may not have known of a change of members.
 */
export type Stop = Failures & Readonly<{ faults: readonly string[]; doubt: 'few-writes' | 'members' | null }>;

export type StopSources = Readonly<{
  ops: readonly Op[];
  operations: readonly Operation[];
  nodes: readonly string[];
  quorums: QuorumFamily;
  workload: Pick<RunWorkload, 'partOf'>;
  limitErrors: readonly string[];
  /** The gaps in windows that were too long (default: none). */
  waits?: readonly Wait[];
}>;

/** A node that no fault hits for so long, in a cluster that takes writes, has heard of a change of members. */
const catchUpNs = 2e9;

/** The first stop of a run that has not ended by itself, or else any; null: there is none. Pure. */
export function stopFacts(sources: StopSources): Stop | null {
  const recorded = sources.ops.flatMap((op) => {
    const event = nemesisEvent(op);
    return event?.phase === 'stop' ? [{ ...event, endNs: op.timeNs }] : [];
  });
  const writes = judgedWrites(sources);
  const stops = [...recorded, ...(sources.waits ?? [])].flatMap((wait) => stopOf(wait, writes, sources) ?? []);
  return stops.find(({ hasEnded }) => hasEnded !== true) ?? stops[0] ?? null;
}

/** The writes that show whether the cluster works. A comparison that has missed shows neither. */
export function judgedWrites({
  operations,
  workload,
  limitErrors,
}: Pick<StopSources, 'operations' | 'workload' | 'limitErrors'>): Writes {
  const writes = operations.filter(({ process, f, key, input }) => {
    const part = workload.partOf(Number(process));
    return isJudged(part) && keysWritten(part, { f, key, value: input }).length > 0;
  });
  const served = writes.filter(({ type, error }) => type === 'ok' || limitErrors.includes(error ?? ''));
  const failed = writes.filter(
    ({ process, f, type, error }) =>
      !limitErrors.includes(error ?? '') &&
      (type === 'info' || (type === 'fail' && workload.partOf(Number(process)).operations[f]?.refusedBy !== 'value')),
  );
  return { served, failed };
}

/** Null: the history shows that a write was served in time. */
function stopOf(
  { quorum, faults, forMs, endNs, hasEnded, isProved }: Wait,
  all: Writes,
  sources: StopSources,
): Stop | null {
  const { ops } = sources;
  const startNs = endNs - forMs * 1e6;
  const isOver = ({ completeNs }: Operation): boolean => completeNs !== null && completeNs <= endNs;
  const writes = all.served.filter(isOver);
  if (hasEnded !== true && writes.some(({ invokeNs }) => invokeNs >= startNs)) return null;
  const failed = all.failed.filter((one) => isOver(one) && one.invokeNs >= startNs && quorum.includes(one.node ?? ''));
  const isTried = (node: string): boolean => isRepeated(failed.filter((write) => write.node === node));
  const clientNodes = sources.nodes.slice(0, sources.quorums.frontNodes).filter((node) => quorum.includes(node));
  const windows = faultWindows(ops).filter(({ injectedNs }) => injectedNs <= startNs);
  const unaware = unawareNodes(windows, writes, sources).filter((node) => quorum.includes(node));
  const isUnfinished = windows.some(
    (one) => changesMembers(one) && (one.healedNs ?? Number.POSITIVE_INFINITY) > startNs,
  );
  // Without a fault, nothing keeps a finished change from reaching all nodes.
  const mayBeUnaware = isUnfinished || (faults.length > 0 && unaware.length > 0);
  return {
    sinceMs: startNs / 1e6,
    forMs,
    ...(hasEnded && { hasEnded }),
    attempts: failed.length,
    nodes: quorum,
    lastError: failed.at(-1)?.error ?? '',
    lastErrorKind: ops[failed.at(-1)?.completeIndex ?? -1]?.errorKind,
    faults: faults
      .map((fault) => describeFault(fault))
      .map(({ text, targets }) => (text.includes(targets) ? text : `${text} (${targets})`)),
    doubt: mayBeUnaware
      ? 'members'
      : (hasEnded ?? isProved) === true || clientNodes.every(isTried)
        ? null
        : 'few-writes',
  };
}

/** Whether a write began after another had failed. A client may send its first ones to a leader that is gone. */
function isRepeated(failed: readonly Operation[]): boolean {
  const firstEnd = Math.min(...failed.map(({ completeIndex }) => completeIndex ?? Number.POSITIVE_INFINITY));
  return failed.some(({ invokeIndex }) => invokeIndex > firstEnd);
}

/**
 * The nodes that faults may have kept from the last change of members. A node has it if a later write could not have succeeded without
 * that node, or if no fault had hit it for a while before such a write.
 */
function unawareNodes(
  windows: readonly FaultWindow[],
  writes: readonly Operation[],
  { nodes, quorums }: StopSources,
): readonly string[] {
  const change = windows.findLast(changesMembers);
  if (change === undefined) return [];
  const aware = writes
    .filter(({ type, invokeNs }) => type === 'ok' && invokeNs > (change.healedNs ?? Number.POSITIVE_INFINITY))
    .flatMap(({ invokeNs, completeNs }) => {
      const faults = windows.flatMap(({ fault, outcome, startNs, endNs }): readonly Fault[] => {
        const isInForce = outcome === 'effective' && startNs <= invokeNs && endNs >= (completeNs ?? endNs);
        return !isInForce || fault === null || fault.kind === 'overlap' || fault.kind === 'quorum' ? [] : [fault];
      });
      const untilNs = completeNs ?? invokeNs;
      const fromNs = Math.max(change.injectedNs, untilNs - catchUpNs);
      const recent = windows
        .filter(
          ({ outcome, injectedNs, healedNs }) =>
            outcome !== 'idle' && injectedNs <= untilNs && (healedNs ?? untilNs) >= fromNs,
        )
        .flatMap(partsOfWindow);
      // A fault of links has no nodes, and may hit any.
      const spared = nodes.filter((node) => recent.every((fault) => 'nodes' in fault && !fault.nodes.includes(node)));
      return [...neededNodes({ nodes, faults }, quorums), ...spared];
    });
  return nodes.filter((node) => !aware.includes(node));
}
