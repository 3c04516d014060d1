import { hostname } from 'node:os';
import { identifyProcess, isProcessIdentity, type ProcessIdentity } from '#foundation';

/** The owner of a container or network: the controller that created it, with its host and run. */
export type Owner = Readonly<{ runId: string; runDirectory: string; host: string; controller: ProcessIdentity }>;

/** The id of the run. All its containers and networks have this label. */
export const runLabel = 'ballotproof.run';

/** The name of the cluster. It is unique even if runs in different stores have the same id. */
export const clusterLabel = 'ballotproof.cluster';
/** Lists the anonymous volumes that a container has taken over. They have no labels, and the engine does not remove them with it. */
export const inheritedLabel = 'ballotproof.inherited';

/** The directory of the run on the controller's host. */
export const directoryLabel = 'ballotproof.directory';

/** The name of the controller's host. */
export const hostLabel = 'ballotproof.host';
const controllerLabel = 'ballotproof.controller';

export type LabelRequest = Readonly<{ runId: string; runDirectory: string; cluster: string }>;

/** The labels of the containers and networks that this controller creates for a run. */
export function labelsOf({ runId, runDirectory, cluster }: LabelRequest): Readonly<Record<string, string>> {
  return {
    [runLabel]: runId,
    [clusterLabel]: cluster,
    [directoryLabel]: runDirectory,
    [hostLabel]: hostname(),
    [controllerLabel]: JSON.stringify(identifyProcess(process.pid)),
  };
}

/** The owner in these labels; null if they name none, for example from a machine without /proc. */
export function ownerOf(labels: Readonly<Record<string, string>>): Owner | null {
  const runId = labels[runLabel];
  const runDirectory = labels[directoryLabel];
  const host = labels[hostLabel];
  const controller = parsedIdentity(labels[controllerLabel] ?? '');
  if (runId === undefined || runDirectory === undefined || host === undefined || controller === null) return null;
  return { runId, runDirectory, host, controller };
}

function parsedIdentity(text: string): ProcessIdentity | null {
  try {
    const value: unknown = JSON.parse(text);
    return isProcessIdentity(value) ? value : null;
  } catch {
    return null;
  }
}
