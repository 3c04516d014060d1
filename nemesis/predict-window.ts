import type { WindowFault } from '#interfaces';
import type { QuorumFamily } from '#quorums';
import { type ProgressPrediction, predictProgress } from './predict-progress.ts';

/**
 * Predicts from the quorums whether operations succeed in a window. For a fault in stages, `must` and `cannot` have to hold in
 * every stage. Pure.
 */
export function predictWindow(fault: WindowFault, nodes: readonly string[], family: QuorumFamily): ProgressPrediction {
  if (fault.kind === 'overlap') return predictProgress(fault.faults, nodes, family);
  if (fault.kind !== 'quorum') return predictProgress([fault], nodes, family);
  const predictions = fault.stages.map(({ faults }) =>
    faults.length === 1 ? predictProgress(faults, nodes, family) : 'may',
  );
  const [first = 'may'] = predictions;
  return predictions.every((prediction) => prediction === first) ? first : 'may';
}
