import { consistencyModel, ModelError } from '#checker';
import { oneOf, UsageError } from '#foundation';
import { type RunPlan, workloadNames } from './run-plan.ts';
import type { SystemPlan } from './tested-system.ts';

/** The value of `--workload`. @throws UsageError unless the system has clients for it */
export function workloadNamed(name: string, { workloads: offered }: SystemPlan<unknown>): RunPlan['workload'] {
  const workload = oneOf('--workload', name, [...new Set([...workloadNames, ...offered])]);
  if (offered.includes(workload)) return workload;
  throw new UsageError(`--workload ${workload}: this system has clients only for ${offered.join(', ')}.`);
}

/** The consistency model for transactions: the requested one, or else the one that the system promises. @throws UsageError */
export function consistencyOf(
  workload: RunPlan['workload'],
  asked: string | undefined,
  { consistency: promised }: SystemPlan<unknown>,
): Pick<RunPlan, 'consistency'> {
  if (workload !== 'append' && workload !== 'rw-register') {
    if (asked === undefined) return {};
    throw new UsageError(
      `--consistency applies only to transactions, not to the workload ${workload}; use "run append" or "run rw-register".`,
    );
  }
  const name = asked ?? promised;
  if (name === undefined) return {};
  try {
    return { consistency: consistencyModel(name) };
  } catch (error) {
    if (error instanceof ModelError) throw new UsageError(`--consistency: ${error.message}`);
    throw error;
  }
}

/** @throws UsageError unless `workload` includes registers, to which `option` applies */
export function requireRegisters(option: string, workload: string): void {
  if (workload.split(',').includes('register')) return;
  throw new UsageError(`${option} applies only to registers, not to the workload ${workload}.`);
}
