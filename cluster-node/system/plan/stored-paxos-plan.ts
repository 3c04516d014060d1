import { UsageError } from '#foundation';
import { type RunFiles, readPlan } from '#harness/run';
import type { PaxosRunPlan } from './paxos-run-plan.ts';
import { withCurrentFields } from './with-current-fields.ts';

/** The plan of a stored run that the simulator can repeat. @throws UsageError for another run; OperatingError RUN_UNREADABLE */
export function readPaxosPlan(files: RunFiles): PaxosRunPlan {
  const plan = readPlan(files);
  if (!('system' in plan)) return withCurrentFields(plan);
  throw new UsageError(
    `${files.directory} is a run of a defined system; only runs of the built-in node can be repeated like this.`,
  );
}
