import { consistencyModel, ModelError } from '#checker';
import { oneOf, suggestion, UsageError } from '#foundation';
import { bundledWorkload, bundledWorkloads, usualAliases } from '#workloads';
import type { RunPlan } from './run-plan.ts';
import type { SystemPlan } from './tested-system.ts';

/** The value of `--workload`: one name, or several with commas. @throws UsageError unless the system has a client for each */
export function workloadNamed(text: string, system: SystemPlan<unknown>): RunPlan['workload'] {
  const { workloads: offered, workloadAliases: aliases } = system;
  const known = [...new Set([...bundledWorkloads.map(({ name }) => name), ...Object.keys(usualAliases), ...offered])];
  const names = text.includes(',') ? text.split(',') : [oneOf('--workload', text, known)];
  const fullName = (name: string): string => aliases[name] ?? name;
  for (const [place, name] of names.entries()) {
    if (!known.includes(name))
      throw new UsageError(`--workload ${text}: "${name}" is unknown; ${suggestion(name, known)}`);
    if (names.map(fullName).indexOf(fullName(name)) < place)
      throw new UsageError(`--workload ${text} names ${name} twice.`);
    if (offered.map(fullName).includes(fullName(name))) continue;
    throw new UsageError(
      `--workload ${name}: ${system.name} has clients only for ${offered.join(', ')}. ${system.noClientAdvice(name)}`,
    );
  }
  return text;
}

/** @throws UsageError if a client of `workload` holds locks, which `option` would break for the reason `why` */
export function refuseWithLocks(option: string, workload: string, why: string): void {
  const name = lockWorkloadIn(workload);
  if (name !== undefined) throw new UsageError(`${option} does not work with the workload ${name}: ${why}.`);
}

/** The first of the workloads, with commas between them, whose clients hold locks. */
export function lockWorkloadIn(workload: string): string | undefined {
  return workload.split(',').find((part) => bundledWorkload(part)?.holdsLocks === true);
}

/** The consistency model for transactions: the requested one, or else the one that the system promises. @throws UsageError */
export function consistencyOf(
  workload: RunPlan['workload'],
  asked: string | undefined,
  { consistency: promised }: SystemPlan<unknown>,
): Pick<RunPlan, 'consistency'> {
  if (!workload.split(',').some((name) => bundledWorkload(name)?.realTimePlantings !== undefined)) {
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

/** The value of `--omit`. @throws UsageError unless `workload` can do without each */
export function omittedOperations(text: string, workload: string): readonly string[] {
  const optional = workload.split(',').flatMap((name) => bundledWorkload(name)?.optional ?? []);
  if (optional.length === 0)
    throw new UsageError(`--omit: the workload ${workload} needs all its operations; remove the option.`);
  return text.split(',').map((name) => oneOf('--omit', name, optional));
}
