import { moduleUrl } from '#foundation';

export const supervisorProgram: URL = moduleUrl('supervisor/main.ts');

const root = '/run/ballotproof';

/** The paths inside a simulation. They are the same in every run, because programs see them. */
export const places: Readonly<Record<'root' | 'run' | 'home' | 'staged', string>> = {
  root,
  /** The directory of the run. */
  run: `${root}/run`,
  /** A link to the home directory of the user. */
  home: `${root}/home`,
  /** Files that replace those of the machine, under their own paths. */
  staged: `${root}/staged`,
};

export type NodePlaces = Readonly<Record<'directory' | 'data' | 'log' | 'own' | 'temporary' | 'diskProbe', string>>;

/** `own` is in memory, and has what the supervisor keeps for the node. `diskProbe` is on its disk, but outside its data. */
export function nodePlaces(node: string): NodePlaces {
  const [directory, own] = [`${places.run}/nodes/${node}`, `${root}/hosts/${node}`];
  return {
    directory,
    data: `${directory}/data`,
    log: `${directory}/node.log`,
    own,
    temporary: `${own}/tmp`,
    diskProbe: `${own}/disk/probe`,
  };
}
