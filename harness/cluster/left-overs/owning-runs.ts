/** A large store has an empty file for each run that may have processes, so that a command need not look into every run. */
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { orElse } from '#foundation';
import { storeText } from '#harness/stored';

const folderName = '.owning';
/** This file says that the runs from before the folder existed are noted too. */
const completeName = 'complete';
const largeStoreRuns = 100;

/** The runs in `<store>/<preset>/` that have a file of this name. */
export function owningRuns(store: string, fileName: string): readonly string[] {
  const folder = join(store, folderName);
  const owns = (directory: string): boolean => existsSync(join(directory, fileName));
  const names = orElse(() => readdirSync(folder), []);
  if (names.includes(completeName))
    return names.flatMap((name) => orElse(() => [join(store, decodeURIComponent(name))], [])).filter(owns);
  const runs = runsIn(store);
  const noteAll = (): void => {
    mkdirSync(folder, { recursive: true });
    // From now on, new runs note themselves.
    for (const directory of runsIn(store).filter(owns)) storeText(notePath(directory), '');
    storeText(join(folder, completeName), '');
  };
  if (runs.length > largeStoreRuns) orElse(noteAll, undefined);
  return runs.filter(owns);
}

/** Notes whether a run may have processes. It does nothing in a small store. */
export function noteOwning(directory: string, isOwning: boolean): void {
  orElse(() => (isOwning ? storeText(notePath(directory), '') : rmSync(notePath(directory))), undefined);
}

/** All folders `<store>/<preset>/<run>`. */
export function runsIn(store: string): readonly string[] {
  return subdirectories(store).flatMap(subdirectories);
}

function subdirectories(directory: string): readonly string[] {
  const entries = orElse(() => readdirSync(directory, { withFileTypes: true }), []);
  return entries.filter((entry) => entry.isDirectory()).map(({ name }) => join(directory, name));
}

function notePath(directory: string): string {
  const store = dirname(dirname(directory));
  return join(store, folderName, encodeURIComponent(relative(store, directory)));
}
