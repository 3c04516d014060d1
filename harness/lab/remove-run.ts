import { existsSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { errorLine } from '#foundation';
import { writeIndex } from '../report/store-index.ts';

/** Removes a run, also from the index of its store. */
export function removeRun(directory: string | null, say: (line: string) => void): void {
  if (directory === null) return;
  const store = dirname(dirname(directory));
  try {
    rmSync(directory, { recursive: true, force: true });
    if (!existsSync(join(store, 'latest'))) rmSync(join(store, 'latest'), { force: true });
    if (existsSync(join(store, 'index.jsonl'))) writeIndex(store);
  } catch (error) {
    say(`cannot remove ${directory}: ${errorLine(error)}`);
  }
}
