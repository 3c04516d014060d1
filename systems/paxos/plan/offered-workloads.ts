import { suggestion, UsageError } from '#foundation';
import { workloadNames } from '#harness/plan';

/**
 * The values of `--workload` for the built-in node: every workload, and the combination that was asked for, such as `register,bank`.
 * @throws UsageError for an unknown or repeated workload
 */
export function offeredWorkloads(asked: string = ''): readonly string[] {
  if (!asked.includes(',')) return workloadNames;
  const names = asked.split(',');
  for (const [place, name] of names.entries()) {
    if (!workloadNames.some((known) => known === name))
      throw new UsageError(`--workload ${asked}: "${name}" is unknown; ${suggestion(name, workloadNames)}`);
    if (names.indexOf(name) < place) throw new UsageError(`--workload ${asked} names ${name} twice.`);
  }
  return [...workloadNames, asked];
}
