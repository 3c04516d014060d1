import { isObject } from '#foundation';
import type { Verdict } from '../verdict.ts';

/** An anomaly reported in a transaction verdict, with its first example. */
export type ReportedAnomaly = Readonly<{ type: string; example: unknown }>;

/** The anomalies of an `invalid` verdict, from the cycle checker, the session checker or both. */
export function anomaliesOf({ kind, ...rest }: Verdict): readonly ReportedAnomaly[] {
  return kind === 'invalid' && 'details' in rest ? anomaliesIn(rest.details) : [];
}

function anomaliesIn(details: unknown): readonly ReportedAnomaly[] {
  if (!isObject(details)) return [];
  const { anomalies, cycles, sessions } = details;
  if (!isObject(anomalies)) return [...anomaliesIn(cycles), ...anomaliesIn(sessions)];
  return Object.entries(anomalies).flatMap(([type, cases]) =>
    Array.isArray(cases) && cases.length > 0 ? [{ type, example: cases[0] }] : [],
  );
}

/** The distinct rows of the transactions that appear anywhere in `value`. */
export function rowsIn(value: unknown): readonly number[] {
  if (Array.isArray(value)) return [...new Set(value.flatMap(rowsIn))];
  if (!isObject(value)) return [];
  const { row, rows, ...others } = value;
  const own = typeof row === 'number' ? [row] : [];
  const several = Array.isArray(rows) ? rows.filter((each) => typeof each === 'number') : [];
  return [...new Set([...own, ...several, ...Object.values(others).flatMap(rowsIn)])];
}
