import type { WindowFault } from '#interfaces';
import type { OffDiskFile } from '#simulator';
import type { FaultWindow } from './fault-windows.ts';

/** Why a fault of the disks that worked proves nothing: a node had files elsewhere. Null: it had none, or the window is of another kind. */
export function offDiskDoubt(
  { fault, outcome, powerless = [] }: Pick<FaultWindow, 'fault' | 'outcome' | 'powerless'>,
  files: readonly OffDiskFile[],
): string | null {
  if (fault === null || outcome !== 'effective') return null;
  const missed = files.find((file) => misses(fault, file) || misses({ kind: 'power', nodes: powerless }, file));
  if (missed === undefined) return null;
  const { node, path, volume } = missed;
  return volume === null
    ? `${node} keeps state in ${path}, which is not on its disk. Move it into {data}, a folder of "data", or a volume`
    : `${node} writes to the volume at ${volume}, which is not on its disk. Use a volume or an empty folder that no other running service writes to`;
}

/** A log that survives a power failure changes nothing, but one that cannot be written may. */
function misses(fault: WindowFault, file: OffDiskFile): boolean {
  if (fault.kind === 'overlap') return fault.faults.some((part) => misses(part, file));
  if (fault.kind === 'quorum') return fault.stages.some(({ faults }) => faults.some((part) => misses(part, file)));
  if (!('nodes' in fault) || !fault.nodes.includes(file.node)) return false;
  const isPower = fault.kind === 'power' || ('ending' in fault && fault.ending === 'power');
  return fault.kind === 'disk' || (isPower && file.isState);
}
