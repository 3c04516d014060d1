import { existsSync, opendirSync, readdirSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { makeFolder, orElse } from '#foundation';

/** What commands put into a store beside the folders of runs. */
const ownEntry =
  /^(?:latest|\.latest-\d+|\.index|\.owning|index\.jsonl|memory|nights|hunts|tries|shrunk|moments|checks|certificates)$/;

/** Creates a store if it is missing, and lets it ignore itself in Git. A folder with other files gets no `.gitignore`. */
export function makeStore(given: string): void {
  const path = resolve(given);
  const store = basename(path) === triesFolder ? dirname(path) : path;
  makeFolder(store);
  const file = join(store, '.gitignore');
  // Only Git needs it, so no command fails for it.
  orElse(() => {
    if (!existsSync(file) && hasOnlyResults(store)) writeFileSync(file, '*\n', { flag: 'wx' });
  }, undefined);
}

/** The working folder is the user's, even if it is still empty. */
function hasOnlyResults(store: string): boolean {
  if (join(realpathSync('.'), '/').startsWith(join(realpathSync(store), '/'))) return false;
  const entries = readdirSync(store, { withFileTypes: true });
  const fits = (runsMax: number): boolean =>
    entries.every(
      (entry) =>
        ownEntry.test(entry.name) ||
        (entry.isDirectory()
          ? orElse(() => startsWithRuns(join(store, entry.name), runsMax), false)
          : entry.name === 'index.html' && entries.length > 1),
    );
  // In a folder with other files, every run asks again. A short look is enough there.
  return fits(1) && fits(Number.POSITIVE_INFINITY);
}

function startsWithRuns(folder: string, runsMax: number): boolean {
  const listing = opendirSync(folder);
  try {
    for (let seen = 0; seen < runsMax; seen++) {
      const entry = listing.readSync();
      if (entry === null) break;
      if (!existsSync(join(folder, entry.name, 'plan.json'))) return false;
    }
    return true;
  } finally {
    listing.closeSync();
  }
}

/** The folder of a store that is the store for the runs of `replay` and `shrink`. */
export const triesFolder = 'tries';
