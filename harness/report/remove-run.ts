import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorLine } from '#foundation';
import { runListPath } from './run-list.ts';
import { writeIndex } from './store-index.ts';

/** Removes a run, also from the index of its store. */
export function removeRun(directory: string | null, say: (line: string) => void): void {
  if (directory !== null) removeRuns([directory], say);
}

/** Removes runs, and then updates the index of each store once. */
export function removeRuns(directories: readonly string[], say: (line: string) => void): void {
  const remove = (path: string): void => {
    try {
      rmSync(path, { recursive: true, force: true });
    } catch (error) {
      say(`cannot remove ${path}: ${errorLine(error)}`);
    }
  };
  for (const directory of directories) remove(directory);
  for (const store of new Set(directories.map((directory) => dirname(dirname(directory))))) {
    try {
      if (!existsSync(join(store, 'latest'))) rmSync(join(store, 'latest'), { force: true });
      if (existsSync(runListPath(store)) || existsSync(join(store, 'hunts'))) writeIndex(store);
    } catch (error) {
      say(`cannot update the index of ${store}: ${errorLine(error)}`);
    }
  }
}
