import { resolve } from 'node:path';
import { clustersOfThisHost } from '../docker/remove-docker-left-overs.ts';
import { mountedBelow } from '../injectors/disk/node-disk.ts';
import { orphans } from './orphans.ts';
import { abandonedFolders } from './private-folder.ts';
import { liveRunDirectories } from './remove-left-overs.ts';

/**
 * Describes the resources that dead runs in `store` left on this machine: processes, mounts, loop devices, containers,
 * networks and private folders. Shares no code with the cleanup.
 */
export async function findLeftOvers(store: string): Promise<readonly string[]> {
  const clusters = await clustersOfThisHost();
  const live = [
    ...liveRunDirectories(store),
    ...clusters.filter(({ isDead }) => !isDead).map(({ runDirectory }) => runDirectory),
  ];
  const isOfLiveRun = (path: string): boolean => live.some((directory) => path.startsWith(`${resolve(directory)}/`));
  return [
    ...orphans(store).map((pid) => `process ${pid}`),
    ...(await mountedBelow(resolve(store))).filter((path) => !isOfLiveRun(path)),
    ...clusters
      .filter(({ isDead, runDirectory }) => isDead && resolve(runDirectory).startsWith(`${resolve(store)}/`))
      .map(({ name }) => `containers and network ${name}`),
    ...abandonedFolders().flatMap(({ path, runDirectory }) =>
      runDirectory.startsWith(`${resolve(store)}/`) ? path : [],
    ),
  ];
}
