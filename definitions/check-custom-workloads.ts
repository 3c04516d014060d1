import { isModelFile, knownModel } from '#checker';
import { errorMessage, UsageError, warnOnce } from '#foundation';
import { guardedWorkload, marksName } from '#workloads';
import type { SystemDefinition } from './definition.ts';
import { customWorkloadsOf, ownWorkloadOf } from './workload-definition.ts';

/**
 * Reports the mistakes that would otherwise show only at the end of a run. `used`: its workloads, with commas between them.
 * @throws UsageError
 */
export function checkCustomWorkloads(system: string, definition: SystemDefinition, used = ''): void {
  for (const [name, workload] of Object.entries(customWorkloadsOf(definition))) {
    if (!used.split(',').includes(name) || workload === ownWorkloadOf(definition)) continue;
    if (name === marksName && definition.pasted !== undefined) continue;
    const { check, plant } = guardedWorkload(name, workload);
    // Such a run can still find a violation, so it is not refused.
    if (typeof check === 'function' && plant === undefined)
      warnOnce(
        system,
        `the workload ${name} has a function as "check", but no "plant" that tests it, so its runs cannot be valid. Add "plant"; see docs/own-workloads.md.`,
      );
    try {
      if (typeof check === 'string' && !isModelFile(check)) knownModel(check);
    } catch (error) {
      throw new UsageError(`"check" of the workload ${name}: ${errorMessage(error)}`);
    }
  }
}
