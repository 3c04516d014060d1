import { readFileSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

// Every command of a checkout loads this file, so it imports nothing of the bundler.

const root = fileURLToPath(new URL('../..', import.meta.url));

/** The change time of each input of the last build, by path. */
export const recordFile = `${root}dist/sources.json`;

/** Whether `dist` is up to date: none of its inputs has changed since the build. */
export function areBundlesFresh() {
  try {
    const record = JSON.parse(readFileSync(recordFile, 'utf8'));
    return Object.keys(record).every((path) => statSync(root + path).ctimeMs === record[path]);
  } catch {
    return false; // the bundles or a source are missing
  }
}
