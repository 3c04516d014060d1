/** Files that only save work for the index page of a large store. They may be missing or out of date. */
import { join } from 'node:path';
import { fileTextOrNull, jsonOrNull, makeFolder, orElse } from '#foundation';
import { storeEssential } from '#harness/stored';

const folderName = '.index';

/** Null: it is missing or damaged. */
export function readCache(store: string, name: 'runs' | 'hunts'): unknown {
  return orElse(() => jsonOrNull(fileTextOrNull(join(store, folderName, `${name}.json`)) ?? 'null'), null);
}

/** Replaces a file of the cache, if the disk allows it. */
export function writeCache(store: string, name: 'runs' | 'hunts', value: object): void {
  orElse(() => storeEssential(join(cacheFolder(store), `${name}.json`), JSON.stringify(value)), false);
}

/** Creates the folder of the cache if it is missing, and returns its path. */
export function cacheFolder(store: string): string {
  makeFolder(join(store, folderName));
  return join(store, folderName);
}
