import { realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { outsidePath, relocatedPath, type UserFolders } from '#simulator';
import { isReadable } from '../run/definition-place.ts';
import type { SimulationRecord } from '../run/simulation-record.ts';

type Variables = Readonly<Record<string, string>>;

/**
 * The variables with which a stored run is repeated. Even an unused one moves the memory of a program, so they are the stored ones if all
 * files of that run are here. But the user's `own` ones win where they lead to other programs, such as a build with a fix.
 */
export function repeatedVariables(
  own: Variables,
  stored: Pick<SimulationRecord, 'searchPaths' | 'folders' | 'files'>,
  folders: UserFolders,
): Variables {
  const { searchPaths, folders: before } = stored;
  if (searchPaths === undefined || before === undefined) return own;
  const files = Object.keys(stored.files)
    .filter((path) => !path.includes('/__pycache__/'))
    .map((path) => outsidePath(relocatedPath(path, before, folders), folders));
  if (!files.every(isReadable)) return own;
  const partsOf = (list = ''): readonly string[] => list.split(':').map((part) => outsidePath(part, folders));
  const storedPath = partsOf(searchPaths['PATH']);
  const ownPath = partsOf(own['PATH']);
  const findsOther = (program: string): boolean => {
    const found = ownPath.map((folder) => join(folder, basename(program))).find(isReadable);
    return found !== undefined && realpathSync(found) !== realpathSync(program);
  };
  const matters = (name: string): boolean =>
    name === 'PATH'
      ? files.some((path) => storedPath.includes(dirname(path)) && findsOther(path))
      : partsOf(searchPaths[name]).some((part) => part !== '' && files.some((path) => path.startsWith(part)));
  return { ...searchPaths, ...Object.fromEntries(Object.entries(own).filter(([name]) => matters(name))) };
}
