import type { WorkloadDefinition } from '#interfaces';
import type { SystemDefinition } from './definition.ts';

export type { HistoryJudge, Operation, WorkloadDefinition } from '#interfaces';

/** Returns the definition unchanged, so that TypeScript checks it and infers its types. */
export function defineWorkload(definition: WorkloadDefinition): WorkloadDefinition {
  return definition;
}

/** The custom workloads of a system, under both names of the key. */
export function customWorkloadsOf(definition: SystemDefinition): Readonly<Record<string, WorkloadDefinition>> {
  return { ...definition.ownWorkloads, ...definition.customWorkloads };
}
