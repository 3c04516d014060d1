import { isObject } from '#foundation';
import type { WorkloadDefinition } from '#interfaces';

type Workloads = Readonly<Record<string, WorkloadDefinition>>;

/** The custom workloads in the export of a stored run's definition, where their key may be `ownWorkloads`. */
export function upgradeCustomWorkloads(exported: unknown): Workloads {
  if (!isObject(exported)) return {};
  const { ownWorkloads, customWorkloads } = exported as Readonly<Record<string, Workloads | undefined>>;
  return { ...ownWorkloads, ...customWorkloads };
}
