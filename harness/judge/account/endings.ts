import type { WindowFault } from '#interfaces';
import { type FaultWindow, partsOfWindow } from '../fault-windows.ts';

/** Nodes that had all lost their memory (`kill`), or also their writes that were not synced (`power`), at one moment of this window. */
export type Ending = Readonly<{ window: number; fault: 'kill' | 'power'; nodes: readonly string[] }>;

/** What these windows have ended without a warning. Those of a dense run overlap, so several may take all nodes down together. Pure. */
export function endingsOf(windows: readonly FaultWindow[]): readonly Ending[] {
  const own = windows.flatMap((window) =>
    partsOfWindow(window)
      .flatMap(endedBy)
      .map((one) => ({ ...one, window })),
  );
  return own.flatMap(({ window: { number, startNs }, nodes: hit, fault: sort, isInTurn }) => {
    if (isInTurn === true) return hit.map((node) => ({ window: number, fault: sort, nodes: [node] }));
    const down = own.filter(
      ({ window, isInTurn: other }) =>
        other !== true && (window.number === number || (window.startNs <= startNs && window.endNs > startNs)),
    );
    return [...new Set(['kill', sort] as const)].map((fault) => ({
      window: number,
      fault,
      nodes: down.flatMap((one) => (fault === 'kill' || one.fault === fault ? one.nodes : [])),
    }));
  });
}

/** `isInTurn`: the nodes need not have been down at the same time. */
function endedBy(fault: WindowFault): readonly (Omit<Ending, 'window'> & Readonly<{ isInTurn?: true }>)[] {
  if (fault.kind === 'kill' || fault.kind === 'power') return [{ fault: fault.kind, nodes: fault.nodes }];
  if (fault.kind === 'restart') return [{ fault: 'kill', nodes: fault.nodes, isInTurn: true }];
  if (fault.kind === 'crash')
    return [{ fault: fault.ending === 'power' ? 'power' : 'kill', nodes: fault.nodes, isInTurn: true }];
  const stages = fault.kind === 'quorum' ? fault.stages : [];
  return stages.flatMap(({ faults }) => faults.flatMap(endedBy).map((one) => ({ ...one, isInTurn: true })));
}
