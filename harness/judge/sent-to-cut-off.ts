import type { Op } from '#checker';
import { clientsSender } from '#nemesis';
import { type FaultWindow, partsOfWindow } from './fault-windows.ts';
import { mayBeFollower } from './outages/error-meaning.ts';

/**
 * Whether nodes have sent their clients away while those could not reach some node. Its peers still hear that node, so it may rightly stay
 * the leader, and only a system that passes requests on by itself can serve. Pure.
 */
export function sentToCutOff(window: FaultWindow, ops: readonly Op[]): boolean {
  const cutOff = partsOfWindow(window).flatMap((fault) =>
    fault.kind === 'partition'
      ? Object.keys(fault.grudge).filter((node) => fault.grudge[node]?.includes(clientsSender))
      : [],
  );
  const isSentAway = (op: Op): boolean =>
    op.timeNs >= window.injectedNs &&
    op.timeNs <= window.endNs &&
    (op.type === 'fail' || op.type === 'info') &&
    (cutOff.includes(op.answeredBy ?? '') || mayBeFollower(op));
  return cutOff.length > 0 && ops.some(isSentAway);
}
