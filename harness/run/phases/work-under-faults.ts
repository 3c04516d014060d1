import { withNodeLog } from '#harness/cluster';
import { traitsOf } from '#harness/plan';
import type { RunObservations } from '#harness/stored';
import type { CommandEnd } from '#interfaces';
import { givesOldData } from '#nemesis';
import { runWorkload } from '../clients/run-workload.ts';
import { slowness } from '../clients/slowness.ts';
import type { LiveRun } from '../live-run.ts';
import { restartCrashed } from '../restart-crashed.ts';
import { timeoutsOf } from '../run-execution.ts';
import { runFirstCheck } from '../run-final-check.ts';
import { type Watcher, whileWatching } from '../watchers/while-watching.ts';

export type Work = Readonly<{
  /** What the check of `eventually` said before the first operation. */
  firstCheck: CommandEnd | null;
  steps: RunObservations['steps'];
  /** The process numbers that the clients have at the end. */
  processes: readonly number[];
  /** Whether the faults ended because a node did not come back from one. */
  hasLostNode: boolean;
  /** When a sign of a violation ended the faults; null: none did. */
  endedEarlyMs: number | null;
}>;

/** A simulated dense run asks all nodes for their roles only at one of so many looks. */
const looksPerQuestion = 16;

/** Plays the script of the system, if it has one. Then clients work while the nemesis injects and heals its faults. */
export async function workUnderFaults(live: LiveRun): Promise<Work> {
  const { execution, cluster, stage, checked, violations } = live;
  const { plan, system, profile, abandon, observe } = execution;
  const { signal } = checked;
  const watchers = [leaderWatcher(live), live.hostClock, live.hostLoad, live.samples].filter((one) => one !== null);
  const firstCheck = system.finalCheck === undefined ? null : await runFirstCheck(system.finalCheck, checked);

  observe({ kind: 'phase', phase: 'workload' });
  const steps = profile.script === undefined ? null : await profile.script.perform({ ...stage.forPlay, signal });
  const lostWrite = givesOldData(plan.schedule) ? new AbortController() : null;
  let hasLostNode = false;
  const perform = (): Promise<readonly number[]> =>
    whileWatching(watchers, { clock: cluster.clock, signal: abandon, everyMs: 1000 * slowness(plan) }, () =>
      runWorkload(stage, {
        firstProcess: profile.script?.operations ?? 0,
        readyTimeoutMs: timeoutsOf(execution).readyMs,
        times: profile.times,
        isDecided: () => live.isDecided(),
        restartCrashed: (noted) => restartCrashed(live, noted),
        compareIdle: async (comparing) => {
          const found = (await live.idleReplicas?.compare(comparing)) ?? null;
          if (found !== null) live.reports?.idleComparisons.push(found);
        },
        interferences: execution.interferences,
        ended: violations?.seen ?? lostWrite?.signal,
        onLostWrite: () => {
          live.lostWriteMs = cluster.clock.nowNs() / 1e6;
          lostWrite?.abort();
        },
        onLostNode: profile.mayLoseNodes === true ? () => void (hasLostNode = true) : null,
        signal,
      }),
    );
  const processes = await (profile.receipts === undefined
    ? perform()
    : withNodeLog(cluster, perform, { system, signal: abandon }));
  abandon.throwIfAborted();
  return { firstCheck, steps, processes, hasLostNode, endedEarlyMs: violations?.finish() ?? live.lostWriteMs };
}

function leaderWatcher({ execution: { plan }, reports, watch }: LiveRun): Watcher {
  // Dense runs and scenes ask the nodes of a definition for their roles anyway, and each question costs as much as an operation.
  const asksAnyway = plan.schedule.kind !== 'windows';
  if (!asksAnyway || reports === null || !traitsOf(plan.environment).isVirtual) return watch;
  reports.onStatus = (report) => watch.overhear(report);
  let looks = 0;
  return { look: () => (looks++ % looksPerQuestion > 0 ? undefined : watch.look()) };
}
