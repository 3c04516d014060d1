import type { WorkloadDefinition } from '#ports';

export type { HistoryJudge, Operation, WorkloadDefinition } from '#ports';

/** Returns the definition unchanged, so that TypeScript checks it and infers its types. */
export function defineWorkload(definition: WorkloadDefinition): WorkloadDefinition {
  return definition;
}
