import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { environmentNames, type TestedSystem, traitsOf } from '#harness/plan';
import type { Explained } from '#harness/report';
import { readPlan, runFiles, storeText } from '#harness/stored';
import { sceneDraft } from './drafts-of-run.ts';
import { portablePath } from './first-test-file.ts';
import { testFileText } from './test-file-text.ts';

/**
 * Writes the reduced scene of an explanation as a test file, and returns its path (default: in its short run). The runs of the explanation
 * give its rate. Null: no scene has failed again, or the system cannot be simulated.
 */
export function writeSceneTest(explained: Explained, system: TestedSystem, wantedPath?: string): string | null {
  const {
    scene,
    enough,
    kind,
    directories: { result },
  } = explained;
  const canBeSimulated = environmentNames.some((name) => traitsOf(name).isVirtual && system.runsIn(name));
  if (scene === undefined || enough === null || result === null || !existsSync(result) || !canBeSimulated) return null;
  const files = runFiles(result);
  const [plan, path] = [readPlan(files), wantedPath ?? files.scene.test];
  const test = system.open(plan);
  const draft = sceneDraft(test, { path, system, explained });
  if (draft === null) return null;
  // The file runs in the simulator, where a rate of real nodes does not hold.
  const failed = traitsOf(plan.environment).isVirtual
    ? { failed: enough.failedSeeds.length, runs: enough.seeds.length }
    : undefined;
  const { isBundled, source } = test.profile;
  const ofSystem = isBundled !== true && { system: portablePath(source, dirname(path)) };
  storeText(
    path,
    testFileText(
      { ...draft, ...ofSystem, environment: undefined, failure: kind === undefined ? undefined : [kind], failed },
      { ...scene.shown, explained, plan },
    ),
    { isExact: true },
  );
  return path;
}
