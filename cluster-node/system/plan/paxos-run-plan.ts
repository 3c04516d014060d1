import type { RunPlan } from '#harness/plan';
import { type RunFiles, readPlan } from '#harness/stored';
import type { PaxosPlan } from './paxos-plan.ts';

/** The plan of a run of the built-in node. */
export type PaxosRunPlan = RunPlan & PaxosPlan;

/** The plan of a stored run of the built-in node. @throws OperatingError RUN_UNREADABLE */
export function readPaxosPlan(files: RunFiles): PaxosRunPlan {
  return readPlan(files) as PaxosRunPlan;
}
