import { isStuckMember } from '#harness/judge';
import type { RunObservations } from '#harness/stored';
import { tryFinalWrites } from '../clients/final-writes.ts';
import { waitUntilReady } from '../clients/wait-until-ready.ts';
import type { LiveRun } from '../live-run.ts';
import { type Timeouts, timeouts, timeoutsOf } from '../run-execution.ts';
import type { Work } from './work-under-faults.ts';

export type Recovery = Readonly<{
  readiness: Pick<RunObservations, 'notReady' | 'unreadyNode' | 'unreadyMs'>;
  /** Whether all nodes are ready. */
  isReady: boolean;
  /** Whether a stop left no time to see if the cluster recovers. */
  isCutShort: boolean;
  /** Whether the cluster takes no write, and the plan asks for nothing more. */
  isStuck: boolean;
  /** The process numbers that the clients have at the end. */
  processes: readonly number[];
  /** The time limits of the later phases. */
  limits: Timeouts;
}>;

/** After the last heal, waits until all nodes are ready and each kind of operation works again. */
export async function awaitRecovery(live: LiveRun, work: Work): Promise<Recovery> {
  const { execution, cluster, stage } = live;
  const { plan, stop, abandon, observe } = execution;
  observe({ kind: 'phase', phase: 'heal' });
  const ifDecided = live.lostWriteMs === null ? timeouts.convicted : timeouts.broken;
  const limits = live.isDecided() ? ifDecided : timeoutsOf(execution);
  const readiness = await waitUntilReady(cluster, patienceMs(live, work, limits), { stop, signal: abandon });

  observe({ kind: 'phase', phase: 'final reads' });
  const { processes } = work;
  const written = live.isDecided()
    ? { processes, isCutShort: false }
    : await tryFinalWrites(stage, { processes, stop, signal: abandon });
  const hasGivenUp = stage.outages?.givesUpOnWrites === true;
  const isStuck = plan.endsAtOutage === true && hasGivenUp;
  // The nodes have had their time, so the final reads need not wait for them again.
  const finalReadsMs = hasGivenUp ? Math.min(limits.finalReadsMs, timeouts.whole.finalReadsMs) : limits.finalReadsMs;
  return { ...written, readiness, isReady: readiness.notReady === null, isStuck, limits: { ...limits, finalReadsMs } };
}

function patienceMs(live: LiveRun, { hasLostNode }: Work, { readyMs }: Timeouts): number {
  const { plan, profile, stop } = live.execution;
  const excusedMs = Math.ceil(((live.stage.outages?.excusedUntilNs ?? 0) - live.cluster.clock.nowNs()) / 1e6);
  // Only this wait can show that a role without clients or a new member is stuck, so a lost node does not shorten it.
  const hasNewMember = plan.nodes.some((node) => isStuckMember(live.audits, node));
  const judgesReady =
    profile.promisesRecovery && (hasNewMember || plan.roles.some(({ hasReady }) => hasReady === true));
  if (hasLostNode && !judgesReady) return timeouts.convicted.readyMs;
  if (stop.aborted || live.isDecided()) return readyMs;
  const { recovery } = profile.times ?? {};
  return Math.max(recovery && (judgesReady || recovery.isStated) ? recovery.waitMs : readyMs, excusedMs);
}
