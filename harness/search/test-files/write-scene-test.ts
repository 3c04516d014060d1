import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { environmentNames, type TestedSystem, traitsOf } from '#harness/plan';
import type { Explained } from '#harness/report';
import { readPlan, runFiles, storeText } from '#harness/stored';
import { type Draft, sceneDraft } from './drafts-of-run.ts';
import { portablePath } from './first-test-file.ts';
import { type OpenTestFile, openTestFile } from './open-test-file.ts';
import { testFileText } from './test-file-text.ts';
import { type Trying, triedDraft } from './tried-draft.ts';

/**
 * Writes the reduced scene of an explanation as a test file, and returns its path (default: in its short run). `trying` measures it, as any
 * other draft. Null: no scene has failed again, or the system cannot be simulated.
 */
export async function writeSceneTest(
  explained: Explained,
  system: TestedSystem,
  trying: Trying | null,
  wantedPath?: string,
): Promise<string | null> {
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
  const open = (one: Draft): Promise<OpenTestFile> =>
    openTestFile(path, { load: async () => system, text: testFileText(one) });
  const failure = kind === undefined ? undefined : [kind];
  const found = { ...draft, ...ofSystem, environment: undefined, failure, failed };
  const tried = await triedDraft(found, open, failed === undefined ? null : trying);
  if (tried === null) return null;
  storeText(path, testFileText(tried, { ...scene.shown, explained, plan }), { isExact: true });
  return path;
}
