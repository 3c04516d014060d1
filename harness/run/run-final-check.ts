import type { Op } from '#checker';
import type { Cluster, FinalCheckRequest, SeenFinalCheck, System } from '#interfaces';
import { clientNodes } from '#nemesis';
import { accessOf } from '#workloads';
import type { RunWorkload } from './workloads.ts';

type FinalCheckParts = Omit<FinalCheckRequest, 'clock'> &
  Readonly<{ cluster: Cluster; workload: RunWorkload; isReady: boolean }>;

/** Runs the check of `eventually`, unless its result could say nothing about the system. */
export async function runFinalCheck(
  check: NonNullable<System['finalCheck']>,
  { cluster, workload, isReady, ops: all, ...request }: FinalCheckParts,
): Promise<SeenFinalCheck> {
  const parts = workload.parts.filter(({ name }) => name === (check.workload ?? name));
  const ops = all.filter(({ process }) => process !== 'nemesis' && parts.includes(workload.partOf(process)));
  const isWrite = ({ process, f, value }: Op): boolean =>
    accessOf({ rules: workload.partOf(Number(process)).operations[f], value }).writes;
  const succeeded = ops.filter(({ type }) => type === 'ok');
  if (succeeded.length === 0) return { skipped: 'no operation succeeded' };
  if (ops.some(isWrite) && !succeeded.some(isWrite)) return { skipped: 'only reads succeeded' };
  // The work of a node that is down stays undone, also in a correct system.
  const at = isReady ? cluster.addressOf?.(clientNodes(cluster)[0] ?? '') : undefined;
  if (at === undefined) return { skipped: 'a node was not ready after the faults' };
  return check.run(at, { ...request, ops, clock: cluster.clock });
}
