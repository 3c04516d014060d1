import type { WorkloadDefinition } from '#interfaces';
import { checkByCommand } from '#workloads';
import type { SystemDefinition } from './definition.ts';

export type { HistoryJudge, Operation, WorkloadDefinition } from '#interfaces';

/** Returns the definition unchanged, so that TypeScript checks it and infers its types. */
export function defineWorkload(definition: WorkloadDefinition): WorkloadDefinition {
  return definition;
}

/** The custom workloads of a system. */
export function customWorkloadsOf(definition: SystemDefinition): Readonly<Record<string, WorkloadDefinition>> {
  return definition.customWorkloads ?? {};
}

/** The name of the workload that a YAML definition describes under the key of the same name. */
export const ownWorkloadName = 'operations';

/** The workload of the key `operations`; undefined: the definition has none. */
export function ownWorkloadOf(definition: SystemDefinition): WorkloadDefinition | undefined {
  const workload = definition.customWorkloads?.[ownWorkloadName];
  return workload?.check === checkByCommand ? workload : undefined;
}

/** The check that ends a run of these workloads, which have commas between them; null: there is none. */
export function finalCheckOf(
  { finalCheck }: SystemDefinition,
  workloads = '',
): NonNullable<SystemDefinition['finalCheck']> | null {
  if (finalCheck === undefined) return null;
  return finalCheck.workload === null || workloads.split(',').includes(finalCheck.workload) ? finalCheck : null;
}
