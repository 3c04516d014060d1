/** The folders of the user have fixed paths inside a simulation, so that a run does not depend on where they really are. */
import { realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { orElse } from '#foundation';
import { packagesFolder, places } from './places.ts';

/** Real paths without links. `project`: the folder with the definition and its files; null: the system is bundled. */
export type UserFolders = Readonly<{ home: string | null; project: string | null }>;

/** The home directory; null: the user has none. */
export function homeFolder(): string | null {
  const folder = orElse(() => realpathSync(homedir()), '/');
  return folder === '/' ? null : folder;
}

/** The path at which programs see a real one. */
export function insidePath(real: string, { home, project }: UserFolders): string {
  return moved(real, [
    [packagesFolder(), places.packages],
    [project, places.project],
    [home, places.home],
  ]);
}

/** The real path of one that programs see. */
export function outsidePath(inside: string, { home, project }: UserFolders): string {
  return moved(inside, [[places.packages, packagesFolder()], ...projectLevels(project), [places.home, home]]);
}

/** A real path on a machine whose folders are `to`. */
export function relocatedPath(real: string, from: UserFolders, to: UserFolders): string {
  return moved(real, [
    [from.project, to.project],
    [from.home, to.home],
  ]);
}

/** The project and the folders above it, each with its path inside and its real one. */
export function projectLevels(project: string | null): readonly (readonly [string, string])[] {
  const levels: [string, string][] = [];
  for (let [at, real] = [places.project, project]; real !== null && at !== places.root; ) {
    levels.push([at, real]);
    [at, real] = [dirname(at), dirname(real)];
  }
  return levels;
}

/** By the first pair whose first folder has the path. */
function moved(path: string, pairs: readonly (readonly [string | null, string | null])[]): string {
  for (const [from, to] of pairs)
    if (from !== null && to !== null && `${path}/`.startsWith(`${from}/`)) return join(to, path.slice(from.length));
  return path;
}
