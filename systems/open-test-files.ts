import { UsageError } from '#foundation';
import type { TestedSystem } from '#harness/plan';
import type { OpenTestFile } from '#harness/test-files';
import { systemNamed } from './load-system.ts';
import type { SystemChange } from './retested-systems.ts';

/** Test files with their systems. Starts nothing. @throws UsageError for the first wrong file */
export async function openTestFiles(paths: readonly string[], change: SystemChange): Promise<readonly OpenTestFile[]> {
  const { openTestFile } = await import('#harness/test-files'); // few commands need it
  const files: OpenTestFile[] = [];
  for (const path of paths) files.push(await openTestFile(path, { ...change, load }));
  return files;
}

async function load(source: string): Promise<TestedSystem> {
  const named = systemNamed(source);
  if (named.huntsScenarios) throw new UsageError('a test file needs a definition, and the built-in node has none.');
  return named.load();
}
