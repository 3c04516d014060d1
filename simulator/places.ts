import { existsSync, realpathSync } from 'node:fs';
import { moduleUrl, packageRoot } from '#foundation';

export const supervisorProgram: URL = moduleUrl('simulator/main.ts');

/** The supervisor ends with this status, and without a word, if the disk of the run is full. */
export const storeFullStatus = 28;

const root = '/run/ballotproof';

/** The paths inside a simulation. They are the same in every run, because programs see them. */
export const places: Readonly<
  Record<'root' | 'run' | 'home' | 'project' | 'aboveProject' | 'packages' | 'staged', string>
> = {
  root,
  /** The directory of the run. */
  run: `${root}/run`,
  /** Shows the home directory of the user. */
  home: `${root}/home`,
  /** Shows the project of the definition. The three folders above it have links to what lies above the real one. */
  project: `${root}/3/2/1/project`,
  aboveProject: `${root}/3`,
  /** Shows `packagesFolder`. */
  packages: `${root}/node_modules`,
  /** Files that replace those of the machine, under their own paths. */
  staged: `${root}/staged`,
};

/** The packages of a checkout of Ballotproof; null: it has none. Its Node is often on the PATH, and behaves differently at another path. */
export function packagesFolder(): string | null {
  const folder = new URL('node_modules', packageRoot);
  return existsSync(folder) ? realpathSync(folder) : null;
}

export type NodePaths = Readonly<
  Record<'directory' | 'data' | 'log' | 'own' | 'temporary' | 'diskProbe' | 'firstData', string>
>;

/** `own` is in memory, and has what the supervisor keeps for the node. `diskProbe` is on its disk, but outside its data. */
export function nodePlaces(node: string): NodePaths {
  const directory = `${places.run}/nodes/${node}`;
  const own = `${root}/hosts/${node}`;
  return {
    directory,
    data: `${directory}/data`,
    log: `${directory}/node.log`,
    own,
    temporary: `${own}/tmp`,
    diskProbe: `${own}/disk/probe`,
    firstData: `${root}/first-data/${node}`,
  };
}
