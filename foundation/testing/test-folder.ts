import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, onTestFinished } from 'vitest';

export { asAnotherUser, foreignUser, isRoot } from './as-another-user.ts';
export { type TestRepository, testRepository } from './test-repository.ts';

/** A temporary folder that is removed after the running test and its `afterEach`. It does not work in concurrent tests. */
export function testFolder(prefix: string): string {
  return folderUntil(onTestFinished, prefix);
}

/** A temporary folder that is removed after all tests of the file or of the `describe`. Call it outside of tests and hooks. */
export function suiteFolder(prefix: string): string {
  return folderUntil(afterAll, prefix);
}

function folderUntil(onEnd: (remove: () => void) => void, prefix: string): string {
  const folder = mkdtempSync(join(tmpdir(), prefix));
  onEnd(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
