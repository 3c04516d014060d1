/** Runs before each test file. */
import { flushCompileCache } from 'node:module';
import { configureGlobal } from 'fast-check';
import { afterAll, beforeAll, beforeEach, inject, type RunnerTask } from 'vitest';
import { startFromBundles } from '../file-as-run.ts';
import { markEvidence, testEvidence } from './test-evidence.ts';

if (inject('areBundlesFresh') && !inject('startsFromSources')) startFromBundles();

// CI tries the same random cases each time, so that only a commit can make it fail. Elsewhere a property draws its seed, and prints it.
if (process.env['CI'] !== undefined) configureGlobal({ seed: 1 });

// Node saves compiled sources only when a process ends. Until then, the other workers would compile them again.
beforeAll(() => flushCompileCache());

beforeEach(({ task, onTestFinished }) => {
  const forgetTest = markEvidence();
  onTestFinished(() => {
    if (task.result?.state === 'fail') task.meta.evidence = testEvidence();
    if (!task.concurrent) forgetTest();
  });
});

const forgetFile = markEvidence();
// oxlint-disable-next-line no-empty-pattern -- Vitest reads the names of fixtures from this pattern.
afterAll(({}, file) => {
  if (hasFailedHook(file)) file.meta.evidence = testEvidence();
  forgetFile();
});

function hasFailedHook(task: RunnerTask): boolean {
  return task.type === 'suite' && (task.result?.errors !== undefined || task.tasks.some(hasFailedHook));
}
