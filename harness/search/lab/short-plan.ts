/** Stores an explanation with the plan of its short run, and reads that plan again. */

import { existsSync, rmSync } from 'node:fs';
import { relative } from 'node:path';
import { type RunPlan, storedPlan } from '#harness/plan';
import { type Explained, readExplained, withDirectories } from '#harness/report';
import { type RunFiles, readPlan, runFiles, storeJson } from '#harness/stored';

/** The run also gets the plan of the short run, because it may be copied to another machine without that one. */
export function writeExplained({ directory, explanation, shortPlan }: RunFiles, explained: Explained): void {
  const short = shortRunOf(explained);
  if (short === null) rmSync(shortPlan, { force: true });
  else storeJson(shortPlan, { ...storedPlan(readPlan(short)), system: undefined }, { isExact: true });
  storeJson(
    explanation,
    withDirectories(explained, (other) => relative(directory, other) || '.'),
  );
}

/** The plan with the steps that are enough, for the system of `stored`, which is the run's own plan. Null: it has none. @throws OperatingError */
export function readShortPlan(files: RunFiles, stored: RunPlan): RunPlan | null {
  const explained = readExplained(files);
  const path = existsSync(files.shortPlan) ? files.shortPlan : explained && shortRunOf(explained)?.plan;
  return path ? readPlanFor(stored, { ...files, plan: path }) : null;
}

/** The plan of `files`, with the system and the environment of `stored`. @throws OperatingError */
export function readPlanFor(stored: RunPlan, files: RunFiles): RunPlan {
  const { environment, system }: RunPlan & Readonly<{ system?: unknown }> = stored;
  const ofRun = { environment, system };
  return { ...readPlan(files), ...ofRun };
}

/** Null: no steps are known to be enough, or their run is gone. */
function shortRunOf({ enough, directories: { result } }: Explained): RunFiles | null {
  return enough !== null && result !== null && existsSync(runFiles(result).plan) ? runFiles(result) : null;
}
