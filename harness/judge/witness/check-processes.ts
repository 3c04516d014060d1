import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';

/** With fewer operations, chance could explain an idle client. */
const operationsPerClient = 20;

/**
 * Checks that the process numbers match the plan. Each client begins with a number below `concurrency`, and continues with
 * a new one, higher by `concurrency`, only after an operation with an unknown outcome. So the numbers reveal a missing
 * operation of this kind.
 */
export function checkProcesses(ops: readonly Op[], { concurrency }: Pick<RunPlan, 'concurrency'>): readonly string[] {
  const unknown = new Set<number>();
  const begun = new Set<number>();
  const orphans = new Set<number>();
  let operations = 0;
  for (const { process, type } of ops) {
    if (process === 'nemesis') continue;
    if (type === 'info') unknown.add(process);
    if (type !== 'invoke') continue;
    operations += 1;
    begun.add(process);
    if (process >= concurrency && !unknown.has(process - concurrency)) orphans.add(process);
  }
  const [orphan] = orphans;
  const clients = [...begun].filter((process) => process < concurrency).length;
  return [
    ...(orphan === undefined
      ? []
      : [
          `process ${orphan} replaces process ${orphan - concurrency} after an operation with an unknown outcome, which is missing from the history`,
        ]),
    ...(clients < concurrency && operations >= operationsPerClient * concurrency
      ? [`${concurrency} clients were planned, but only ${clients} are in the history`]
      : []),
  ];
}
