import { UsageError } from '#foundation';
import type { RunFiles } from '#harness/run';
import { readRun } from '../../read-run.ts';
import type { PaxosRunPlan } from './paxos-run-plan.ts';

/** The plan of a stored run that the simulator can repeat. @throws UsageError for another run; OperatingError RUN_UNREADABLE */
export function readPaxosPlan(files: RunFiles): PaxosRunPlan {
  const { plan, profile } = readRun(files);
  if (profile.simulation !== undefined) return plan as PaxosRunPlan;
  throw new UsageError(
    `${files.directory} is a run of ${profile.name}; only runs of the built-in node can be repeated like this.`,
  );
}
