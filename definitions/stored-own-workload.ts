import { invariant } from '#foundation';
import { checkByCommand } from '#workloads';
import { ownWorkloadName, type WorkloadDefinition } from './workload-definition.ts';

/** The workload of the key `operations`, as far as it is needed to judge a stored run. */
export function storedOwnWorkload(
  operations: NonNullable<WorkloadDefinition['operations']>,
): Readonly<Record<string, WorkloadDefinition>> {
  const next: WorkloadDefinition['next'] = () => {
    invariant(false, 'a run that performs operations has loaded its definition');
  };
  return { [ownWorkloadName]: { next, operations, check: checkByCommand } };
}
