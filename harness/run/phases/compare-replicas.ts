import type { RunObservations } from '#harness/stored';
import { waitForAnswers } from '../clients/wait-for-answers.ts';
import { waitForDigests } from '../clients/wait-for-digests.ts';
import type { LiveRun } from '../live-run.ts';
import type { Recovery } from './await-recovery.ts';
import type { Work } from './work-under-faults.ts';

/** Oracles do not need the same index on all nodes at once. After this time, the run waits only while they lack answers. */
const laggingMsMax = 3000;

/** Asks the nodes for their digests and roles a last time. Null: the system has no digests, or they went to its oracles. */
export async function compareReplicas(
  { execution: { system, abandon }, cluster, reports, watch }: LiveRun,
  { endedEarlyMs }: Work,
  { isReady, isStuck, limits: { digestsMs } }: Recovery,
): Promise<RunObservations['digests']> {
  const waitMs = reports === null ? digestsMs : Math.min(digestsMs, laggingMsMax);
  const digests = system.digest === undefined ? null : await waitForDigests(cluster, isStuck ? 0 : waitMs, abandon);
  await watch.look();
  if (reports === null) return digests;
  if (isReady && endedEarlyMs === null && !isStuck)
    await waitForAnswers(cluster, reports, { timeoutMs: digestsMs - waitMs, signal: abandon });
  return null;
}
