/** A twin, a short run and a shrunk run are milder than the run that was found. They keep its plan, because a fix has to survive that too. */
import { existsSync } from 'node:fs';
import { type RunPlan, storedPlan } from '#harness/plan';
import { type RunFiles, storeJson } from '#harness/stored';
import type { RepeatableRun } from './repeatable-run.ts';
import { readPlanFor } from './short-plan.ts';

type StoredRun = Pick<RepeatableRun, 'files' | 'plan'>;

/** Null: the run keeps none, so it counts as the one that was found. @throws OperatingError */
export function readFoundPlan({ files, plan }: StoredRun): RunPlan | null {
  return existsSync(files.foundPlan) ? readPlanFor(plan, { ...files, plan: files.foundPlan }) : null;
}

/** `source`: the run from which that of `files` was made. */
export function writeFoundPlan(files: RunFiles, source: StoredRun): void {
  if (files.directory !== source.files.directory)
    storeJson(
      files.foundPlan,
      { ...storedPlan(readFoundPlan(source) ?? source.plan), system: undefined },
      { isExact: true },
    );
}
