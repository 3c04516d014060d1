import { standingExits } from '#harness/judge';
import type { RunObservations } from '#harness/stored';
import { endName, timesOf } from '#nemesis';
import { readAllKeys } from '../clients/final-reads.ts';
import { type LocalAnswers, readLocally, readOnceAgreed } from '../clients/read-locally.ts';
import type { LiveRun } from '../live-run.ts';
import { timeouts } from '../run-execution.ts';
import type { Recovery } from './await-recovery.ts';
import type { Work } from './work-under-faults.ts';

/** `localAnswers` is null if the nodes were not asked for their own state. */
export type FinalState = Readonly<{ final: RunObservations['final']; localAnswers: readonly LocalAnswers[] | null }>;

/** The most keys for whose local reads an interrupted run has time. */
const fewKeysMax = 500;
/** Reads that wait for a queue get this long, besides the times of a start and a recovery. */
const drainMs = 900_000;

/** Reads every key from the own state of each node, and then as a client does. That is the order because a usual read may repair a replica. */
export async function readFinalState(live: LiveRun, work: Work, recovery: Recovery): Promise<FinalState> {
  const { cluster, stage, hostLoad } = live;
  const { isReady, isStuck, processes, limits } = recovery;
  const localAnswers = await readReplicas(live, recovery);
  hostLoad.look();
  const exited = standingExits(cluster.unexpectedExits()).map(({ node }) => node);
  const hasDeadNode = work.hasLostNode || !isReady || exited.length > 0 || stage.outages?.hasAny === true;
  // The wait is long if it has to outlast a recovery.
  const isLong = limits.finalReadsMs > timeouts.whole.finalReadsMs;
  const { startMs, recovery: promised } = timesOf(live.execution.profile);
  const final = await readAllKeys(stage, {
    processes,
    timeLimitMs: isStuck ? 0 : limits.finalReadsMs,
    longestMs: isStuck || live.isDecided() ? 0 : drainMs + startMs + promised.waitMs,
    backsOff: live.violations !== null || hasDeadNode || isLong,
    skipped: work.endedEarlyMs !== null && !isReady ? exited : [],
    stop: live.execution.stop,
    signal: live.execution.abandon,
  });
  hostLoad.look();
  return { final, localAnswers };
}

/** Gives replicas that may lag their time to agree, and then asks each of them. */
async function readReplicas(
  { execution, cluster, stage, usedKeys: used }: LiveRun,
  { isReady, isCutShort, isStuck }: Recovery,
): Promise<FinalState['localAnswers']> {
  const { system, profile, stop, abandon } = execution;
  const { agreeMs } = profile;
  if (agreeMs === undefined || isStuck) return null;
  const mayRead = (): boolean => isReady && !isCutShort && !(stop.aborted && (used?.all.length ?? 0) > fewKeysMax);
  const reading = used && { used, agreeMs, signal: abandon };
  // Idle nodes may still compact or repair their data, so only a run that ends with its listed episodes spares that time.
  const { plan, hasOnlyRegisters } = stage;
  const isShort = hasOnlyRegisters && 'episodes' in plan && String(plan.episodes).endsWith(`,${endName}`);
  if (reading !== null && isShort && system.finalCheck === undefined && mayRead()) {
    const answers = await readOnceAgreed(cluster, reading);
    if (answers !== null) return answers;
  } else {
    // An interrupted run waits too, because its final reads could otherwise convict a correct system.
    await cluster.clock.sleep(agreeMs, abandon);
  }
  return reading !== null && mayRead() ? readLocally(cluster, reading) : null;
}
