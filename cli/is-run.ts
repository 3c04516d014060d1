import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { historyInStore } from '#checker';
import { UsageError } from '#foundation';

/**
 * Whether `path` is the directory of a run, rather than a file or the directory of a Jepsen run.
 * @throws UsageError if it does not exist
 */
export function isRun(path: string): boolean {
  try {
    return statSync(path).isDirectory() && (existsSync(join(path, 'plan.json')) || historyInStore(path) === null);
  } catch {
    throw new UsageError(`${path} does not exist; specify a run directory or a history file.`);
  }
}
