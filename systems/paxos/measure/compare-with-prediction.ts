import { textTable } from '#foundation';
import type { QuorumPath } from '#quorums';
import { namesInWords } from './kill-plan.ts';
import type { MeasuredPath } from './measure-availability.ts';
import type { PathSighting } from './measure-path.ts';

/** A row of the comparison: the predicted and the measured progress of a path without the killed nodes. */
export type AvailabilityRow = Readonly<{
  path: QuorumPath;
  survives: number;
  /** Null: the measurement failed before the kill. */
  killed: readonly string[] | null;
  predicted: 'progress' | 'no progress';
  measured: string;
  /** Null: the path could not be measured. */
  agrees: boolean | null;
}>;

/** `contradicted`: a measurement differs from its prediction; `unmeasured`: none differs, but one is missing. */
export type Comparison = Readonly<{
  rows: readonly AvailabilityRow[];
  outcome: 'agrees' | 'contradicted' | 'unmeasured';
}>;

/** Compares measurements with predictions. Without any path the outcome is `unmeasured`. */
export function compareWithPrediction(measured: readonly MeasuredPath[]): Comparison {
  const rows = measured.flatMap(rowsOf);
  const isContradicted = rows.some(({ agrees }) => agrees === false);
  const isComplete = rows.length > 0 && rows.every(({ agrees }) => agrees !== null);
  return { rows, outcome: isContradicted ? 'contradicted' : isComplete ? 'agrees' : 'unmeasured' };
}

/** The rows as a text table with a heading. */
export function comparisonTable(rows: readonly AvailabilityRow[]): readonly string[] {
  const heading = ['path', 'survives', 'killed', 'predicted', 'measured', 'agrees'];
  const answers = new Map([
    [true, 'yes'],
    [false, 'NO'],
    [null, '?'],
  ]);
  return textTable([
    heading,
    ...rows.map(({ path, survives, killed, predicted, measured, agrees }) => [
      pathWords[path],
      survives,
      killed === null ? '-' : namesInWords(killed),
      predicted,
      measured,
      answers.get(agrees) ?? '?',
    ]),
  ]);
}

const pathWords: Readonly<Record<QuorumPath, string>> = {
  fast: 'fast',
  classic: 'classic',
  leaderChange: 'leader change',
  collisionRecovery: 'collision recovery',
};

function rowsOf({ path, survives, sightings, problem }: MeasuredPath): readonly AvailabilityRow[] {
  if (sightings === null) {
    const unseen = { path, survives, killed: null, measured: problem ?? 'not measured', agrees: null };
    return [{ ...unseen, predicted: 'progress' }];
  }
  const row = ({ killed, progresses, sentence }: PathSighting, isPredicted: boolean): AvailabilityRow => ({
    path,
    survives,
    killed,
    predicted: isPredicted ? 'progress' : 'no progress',
    measured: sentence,
    agrees: progresses === isPredicted,
  });
  return [row(sightings.survived, true), row(sightings.beyond, false)];
}
