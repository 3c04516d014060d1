import { type AvailabilityRow, type MeasureResults, outcomeOf } from '#rollout';
import type { MeasuredPath } from './measure-availability.ts';
import type { PathResult } from './measure-path.ts';

/** Compares measurements with predictions. */
export function compareWithPrediction(measured: readonly MeasuredPath[]): Pick<MeasureResults, 'rows' | 'outcome'> {
  const rows = measured.flatMap(rowsOf);
  return { rows, outcome: outcomeOf(rows) };
}

function rowsOf({ path, survives, results, problem }: MeasuredPath): readonly AvailabilityRow[] {
  if (results === null) {
    const unseen = { path, survives, killed: null, measured: problem ?? 'not measured', agrees: null };
    return [{ ...unseen, predicted: 'progress' }];
  }
  const row = ({ killed, progresses, sentence }: PathResult, isPredicted: boolean): AvailabilityRow => ({
    path,
    survives,
    killed,
    predicted: isPredicted ? 'progress' : 'no progress',
    measured: sentence,
    agrees: progresses === isPredicted,
  });
  return [row(results.survived, true), row(results.beyond, false)];
}
