import { errorLine } from '#foundation';
import { asksForVirtualTime } from '#harness/plan';
import { removeDockerLeftOvers } from '../docker/remove-docker-left-overs.ts';
import { abandonedFolders, removeAbandoned } from './private-folder.ts';
import { removeLeftOvers } from './remove-left-overs.ts';
import { removeAbandonedCheckouts } from './scratch-checkout.ts';

export type CleanUpOptions = Readonly<{
  store: string;
  /** The environment of the next run. For a virtual one the container engine is not contacted. */
  environment?: string | undefined;
  /** Whether it looks into every run, which is slow in a large store, and removes the checkouts of killed searches (default: false). */
  isThorough?: boolean;
  /** Receives one line for each removal and each failure. */
  say: (line: string) => void;
}>;

export type CleanUpCounts = Readonly<{ removed: number; failures: number }>;

/**
 * Removes the processes of killed runs in `store`, and the containers, networks and private folders of all killed runs.
 * Failures are only reported, because they do not prevent another run.
 */
export async function removeAllLeftOvers({
  store,
  environment,
  isThorough = false,
  say,
}: CleanUpOptions): Promise<CleanUpCounts & Readonly<{ hasEngineFailed: boolean }>> {
  const processes = await removeLeftOvers(store, { isThorough });
  if (processes.notice !== null) say(processes.notice);
  for (const { name, pid, runDirectory } of processes.removed) {
    say(`removed leftover process ${pid} (${name ?? 'unnamed'}) of ${runDirectory}`);
  }
  for (const failure of processes.failures) say(`could not remove leftover processes of ${failure}`);
  const containers = asksForVirtualTime({ environment }) ? { removed: 0, failures: 0 } : await removeContainers(say);
  // `findLeftOvers` names a folder that stays, such as one with files of another user.
  for (const folder of abandonedFolders()) await removeAbandoned(folder).catch(() => undefined);
  const checkouts = isThorough ? await removeAbandonedCheckouts(say) : { removed: 0, failures: 0 };
  return {
    removed: processes.removed.length + containers.removed + checkouts.removed,
    failures: processes.failures.length + containers.failures + checkouts.failures,
    hasEngineFailed: containers.failures > 0,
  };
}

async function removeContainers(say: (line: string) => void): Promise<CleanUpCounts> {
  try {
    const { removed, failures } = await removeDockerLeftOvers();
    for (const { name, runDirectory } of removed) {
      say(`removed leftover containers and network ${name} of ${runDirectory}`);
    }
    for (const { cluster, error } of failures) {
      say(`could not remove leftover containers and network ${cluster.name}: ${errorLine(error)}`);
    }
    return { removed: removed.length, failures: failures.length };
  } catch (error) {
    say(`containers of killed runs were not removed: ${errorLine(error)}`);
    return { removed: 0, failures: 1 };
  }
}
