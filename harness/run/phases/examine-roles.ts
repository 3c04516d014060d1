import { mayStillLoop, roleFacts, roleReach, runCourse, standingExits } from '#harness/judge';
import { traitsOf } from '#harness/plan';
import type { RunObservations } from '#harness/stored';
import type { SeenActivity } from '#interfaces';
import { isStack, namedRoles, roleOfNode } from '#nemesis';
import type { LiveRun } from '../live-run.ts';
import { runFinalCheck } from '../run-final-check.ts';
import type { Recovery } from './await-recovery.ts';
import type { Work } from './work-under-faults.ts';

export type ExaminedRoles = Pick<RunObservations, 'reach' | 'finalCheck' | 'activity'>;

/** Simulated time is cheap, so there the wait covers a job that runs every two minutes. */
const waitMsMax = { virtual: 125_000, real: 30_000 } as const;
/** `restart: always` hides the exits of a worker, so a simulation watches it for at least this long after the faults. */
const workerMsMin = 25_000;
const lastStartMs = 10_000;
const everyMs = 1000;

/** Examines what no client sees: which roles the work has reached, the check of `eventually`, and whether each role still works. */
export async function examineRoles(live: LiveRun, work: Work, recovery: Recovery): Promise<ExaminedRoles> {
  const { cluster, checked, ops } = live;
  const { plan, system, onStuck } = live.execution;
  const { workload, outages } = live.stage;
  const { isReady } = recovery;
  const reach = isStack(plan) ? roleReach(plan.roles, ops, cluster.calls?.(cluster.clock.nowNs() / 1e6)) : null;
  const finalCheck =
    system.finalCheck &&
    (await runFinalCheck(system.finalCheck, { ...checked, workload, ops, first: work.firstCheck, isReady }));
  const hasExit = standingExits(cluster.unexpectedExits()).some((exit) => exit.isStuck !== true);
  if (!hasExit && (!isReady || outages?.hasAny === true)) onStuck?.();
  const activity = namedRoles(plan).length === 0 ? null : await watchRoles(live, work, recovery);
  return { ...(finalCheck && { finalCheck }), ...(activity && { activity }), ...(reach && { reach }) };
}

/** Waits for each role that has not worked yet, and for each node that may keep failing. Null: the cluster cannot tell. */
async function watchRoles(live: LiveRun, work: Work, { isReady, readiness }: Recovery): Promise<SeenActivity | null> {
  const { cluster, stage, ops } = live;
  if (cluster.activity === undefined) return null;
  const { plan, profile } = live.execution;
  const { signal } = live.checked;
  const { roles } = plan;
  const { clock } = cluster;
  const { isVirtual } = traitsOf(plan.environment);
  // Only the wait shows whether a node that restarts ever comes back.
  const mayComeBack = profile.promisesRecovery && roleOfNode(plan, readiness.unreadyNode ?? '')?.restarts === true;
  const mayWait =
    (isReady || mayComeBack) && work.endedEarlyMs === null && !live.isDecided() && stage.outages?.hasAny !== true;
  const course = runCourse(ops, profile);
  const hasWorker = roles.some(({ restarts, servesClients }) => restarts === true && !servesClients);
  const watched = roles.flatMap(({ restarts, servesClients, nodes }) =>
    profile.promisesRecovery && restarts === true && !servesClients ? nodes : [],
  );
  const leastMs = isVirtual && hasWorker ? course.healedMs + workerMsMin : 0;
  const usualEndMs = clock.nowNs() / 1e6 + waitMsMax[isVirtual ? 'virtual' : 'real'];
  // A node that keeps failing gets the whole time for the recovery, and must fail once more after it.
  const loopEndMs = profile.times === undefined ? 0 : course.healedMs + profile.times.recovery.waitMs + lastStartMs;
  for (;;) {
    const seen = { atMs: clock.nowNs() / 1e6, isWhole: true, nodes: cluster.activity() };
    const isSettled = seen.atMs >= leastMs && roleFacts(roles, course, seen).every((role) => role.isSettled);
    const mayLoop = seen.nodes.some((one) => watched.includes(one.node) && mayStillLoop(one, course, seen.atMs));
    const endMs = mayLoop || mayComeBack ? Math.max(usualEndMs, loopEndMs) : usualEndMs;
    if ((isSettled && !mayLoop) || seen.atMs >= endMs) return seen;
    if (!mayWait || signal.aborted || standingExits(cluster.unexpectedExits()).length > 0)
      return { ...seen, isWhole: false };
    await clock.sleep(everyMs, signal).catch(() => undefined);
  }
}
