import type { ProbeResult } from '#interfaces';
import type { FaultyNode } from './faulty-node.ts';

/** What a fault of the disks can hit. `spared`: sentences about written volumes that are on no disk. */
export type DiskReach = Readonly<{ isEmpty: boolean; spared: readonly string[] }>;

export const fullReach: DiskReach = { isEmpty: false, spared: [] };

/** Ask before the fault, which may lose or hide the files. */
export async function diskReach(nodes: readonly FaultyNode[]): Promise<DiskReach> {
  const used = await Promise.all(nodes.map(async ({ disk }) => disk?.isUsed()));
  const spared = await Promise.all(
    nodes.map(async (node) =>
      ((await node.writtenVolumes?.()) ?? []).map(
        (volume) => `${node.node} writes to the volume ${volume}, which is not on its disk; add it to "data"`,
      ),
    ),
  );
  return { isEmpty: used.every((isUsed) => isUsed === false), spared: spared.flat() };
}

/** A fault that works proves nothing if the files of the nodes are elsewhere. */
export function withinReach(seen: ProbeResult, { isEmpty, spared }: DiskReach): ProbeResult {
  if (!seen.effective) return seen;
  if (spared.length > 0) return { ...seen, effective: false, evidence: spared.join('; ') };
  const evidence =
    'nothing was written to the disk before the fault. It has only {data}, the folders of "data", or the volumes of a service';
  return isEmpty ? { ...seen, isIdle: true, evidence } : seen;
}
