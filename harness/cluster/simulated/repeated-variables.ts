import { realpathSync } from 'node:fs';
import { basename, dirname, isAbsolute, join } from 'node:path';
import { isReadable } from '#foundation';
import { onPath, type SimulationRecord } from '#harness/stored';
import { outsidePath, relocatedPath, type UserFolders } from '#simulator';

type Variables = Readonly<Record<string, string>>;

/**
 * The variables with which a stored run is repeated. Even an unused one moves the memory of a program, so they are the stored ones if all
 * files of that run are here, at least on the user's PATH. But the user's `own` ones win where they lead to other programs, such as a build with a fix.
 */
export function repeatedVariables(
  own: Variables,
  stored: Pick<SimulationRecord, 'searchPaths' | 'folders' | 'files'>,
  folders: UserFolders,
): Variables {
  const { searchPaths, folders: before } = stored;
  if (searchPaths === null) return own;
  const partsOf = (list = ''): readonly string[] => list.split(':').map((part) => outsidePath(part, folders));
  const storedPath = partsOf(searchPaths['PATH']);
  const ownPath = partsOf(own['PATH']);
  const paths = Object.keys(stored.files)
    .filter((path) => !path.includes('/__pycache__/'))
    .map((path) => outsidePath(relocatedPath(path, before, folders), folders))
    .filter((path) => isAbsolute(path)); // an exported run knows only the names of some files
  const files = paths.filter(isReadable);
  const missing = paths.filter((path) => !isReadable(path));
  const ownFolder = (program: string): string | undefined =>
    own['PATH']?.split(':')[ownPath.findIndex((folder) => isReadable(join(folder, basename(program))))];
  if (!missing.every((path) => storedPath.includes(dirname(path)) && ownFolder(path) !== undefined)) return own;
  // A program that is elsewhere on this machine is found at the same step of the search.
  const PATH = searchPaths['PATH']?.split(':').map((part, at) => {
    const program = part.startsWith(onPath) ? part : missing.find((path) => dirname(path) === storedPath[at]);
    return program === undefined ? part : (ownFolder(program) ?? part);
  });
  const findsOther = (program: string): boolean => {
    const found = ownPath.map((folder) => join(folder, basename(program))).find(isReadable);
    return found !== undefined && realpathSync(found) !== realpathSync(program);
  };
  const matters = (name: string): boolean =>
    name === 'PATH'
      ? files.some((path) => storedPath.includes(dirname(path)) && findsOther(path))
      : partsOf(searchPaths[name]).some((part) => part !== '' && files.some((path) => path.startsWith(part)));
  return {
    ...searchPaths,
    ...(PATH !== undefined && { PATH: PATH.join(':') }),
    ...Object.fromEntries(Object.entries(own).filter(([name]) => matters(name))),
  };
}
