import { dirname } from 'node:path';
import { orElse } from '#foundation';
import { runFiles } from '#harness/stored';
import { addToIndex } from './store-index.ts';
import { storedResults } from './stored-results.ts';

/** Adds a run that was copied from a pod to the index of its store. A run that was interrupted has no results, and is left out. */
export function indexReceivedRun(directory: string): void {
  const store = dirname(dirname(directory));
  orElse(() => addToIndex(store, { ...storedResults(runFiles(directory)), directory }), undefined);
}
